package io.baton.agent.internal.protocol.lock;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.junit.jupiter.api.Test;

/**
 * Tests how the core measures the time for which locks have been unavailable, which determines how
 * long a try-lock waits.
 */
class OutageTrackerTest {
  private final CoreScript script = new CoreScript();

  private long outageMillis() {
    return script.core.outageNanos(script.now(), GROUP) / NanoTimes.MILLI;
  }

  @Test
  void anOutageLastsFromStartupUntilTheGroupIsJoined() {
    script.core.start(script.now());
    script.advance(300);
    script.welcome();
    script.rejectJoin(InboundMessage.JoinRefused.Reason.NOT_FOUND);
    script.advanceRenewing(6_000);
    assertThat(outageMillis()).isEqualTo(6_300);

    script.acceptJoin();

    assertThat(outageMillis()).isZero();
  }

  @Test
  void anOutageLastsFromTheEndOfAStreamUntilTheNextOneWorks() {
    script.joined().advanceRenewing(60_000);
    script.advanceWithoutTick(1_000);
    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.advance(1_500);
    assertThat(outageMillis()).isEqualTo(1_500);

    script.welcome(SESSION, script.assignment());

    assertThat(outageMillis()).isZero();
  }

  @Test
  void anOutageStartsAtTheLastResponseIfTheCoordinatorStopsResponding() {
    script.joined().advanceRenewing(60_000);

    script.advance(7_000);

    assertThat(outageMillis()).isEqualTo(7_000);
  }
}
