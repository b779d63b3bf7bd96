package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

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
  void itCountsFromTheStartUntilTheGroupIsJoined() {
    script.core.start(script.now());
    script.pass(300);
    script.welcome();
    script.refuseJoin(InboundMessage.JoinRefused.Reason.NOT_FOUND);
    script.passRenewed(6_000);
    assertThat(outageMillis()).isEqualTo(6_300);

    script.answerJoin();

    assertThat(outageMillis()).isZero();
  }

  @Test
  void itCountsFromTheEndOfAStreamUntilTheNextOneWorks() {
    script.joined().passRenewed(60_000);
    script.sleepThrough(1_000);
    script.core.streamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.pass(1_500);
    assertThat(outageMillis()).isEqualTo(1_500);

    script.welcome(SESSION, script.set());

    assertThat(outageMillis()).isZero();
  }

  @Test
  void itCountsFromTheLastResponseIfTheCoordinatorFallsSilent() {
    script.joined().passRenewed(60_000);

    script.pass(7_000);

    assertThat(outageMillis()).isEqualTo(7_000);
  }
}
