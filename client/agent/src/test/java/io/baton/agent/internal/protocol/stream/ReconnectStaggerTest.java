package io.baton.agent.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which agents let the others reconnect first after a leader change. */
class ReconnectStaggerTest {
  private static final int MANY = 50_000;
  private static final int KEEPALIVE_MILLIS = 2_000;

  private final CoreScript script = new CoreScript().joined();
  private int windowMillis;

  private void announceLeader(int sessions) {
    script.core.onLeaderHint(
        script.now(), new KnownLeader("cluster", 2, "n4:1", 0, List.of(), sessions, windowMillis));
  }

  private void reportNoLeader() {
    script.core.onStreamClosed(
        script.now(),
        script.stream,
        new StreamCloseReason.NotLeader(new KnownLeader("cluster", 1, "", 0, List.of(), MANY, 0)));
  }

  @Test
  void aStandbyWaitsForAtMostOneKeepaliveInterval() {
    announceLeader(MANY);
    script.advance(500);
    assertThat(script.stream).isEqualTo(1);
    script.advance(KEEPALIVE_MILLIS - 500);
    assertThat(script.address).isEqualTo("n4:1");
  }

  @Test
  void aStandbyWaitsOnlyOnceWhileNoLeaderIsKnown() {
    reportNoLeader();
    assertThat(script.stream).isEqualTo(1);
    script.advance(KEEPALIVE_MILLIS);
    reportNoLeader();
    script.advance(100);
    assertThat(script.stream).isEqualTo(3);
  }

  @Test
  void aStandbyInASmallClusterDoesNotWait() {
    announceLeader(100);
    assertThat(script.address).isEqualTo("n4:1");
  }

  @Test
  void aHolderDoesNotWait() {
    script.activate(30);
    announceLeader(MANY);
    assertThat(script.address).isEqualTo("n4:1");
  }

  @Test
  void aShutdownEndsTheWait() {
    announceLeader(MANY);
    script.core.close(script.now());
    assertThat(script.address).isEqualTo("n4:1");
  }

  @Test
  void aStandbyUsesTheWindowOfABusyCoordinator() {
    windowMillis = 8_000;
    announceLeader(MANY);
    script.advance(KEEPALIVE_MILLIS);
    assertThat(script.stream).isEqualTo(1);
    script.advance(windowMillis - KEEPALIVE_MILLIS);
    assertThat(script.address).isEqualTo("n4:1");
  }

  @Test
  void aHolderWaitsLongerForABusyLeaderButStopsAtItsDeadline() {
    windowMillis = 8_000;
    script.activate(30);
    announceLeader(MANY);
    script.advance(8_900);
    assertThat(script.stream).isEqualTo(2);
    assertThat(script.lease(30).phase()).isNotEqualTo(LeaseLifecycle.Phase.ACTIVE);
    script.advance(4_000);
    assertThat(script.stream).isGreaterThan(2);
  }

  @Test
  void aNewAgentWaitsLongerForALeaderThatWasBusyWhenItSentTheWelcome() {
    CoreScript fresh = new CoreScript();
    fresh.core.start(fresh.now());
    KnownLeader busy = new KnownLeader("cluster", 1, fresh.address, 0, List.of(), 101, 8);
    fresh.receive(
        new InboundMessage.Welcome("cluster", CoreScript.SESSION, 10, 5_000, busy, false));
    fresh.advance(8_000);
    assertThat(fresh.stream).isEqualTo(1);
  }
}
