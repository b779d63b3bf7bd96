package io.baton.agent.internal.protocol.agreement;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import org.junit.jupiter.api.Test;

/**
 * Tests the promises to stay passive that a member gives to the active member of its group. A
 * promise lasts 2 s, and the member keeps it for 2.02 s to allow for clock drift.
 */
class GivenPromisesTest {
  private static final long KEPT_MILLIS = 2_020;

  private final CoreScript script = new CoreScript();

  private PromiseResponse requestPromise(long epoch) {
    return script.asked("cluster", CoreScript.GROUP, "incarnation", epoch);
  }

  @Test
  void doesNotStartALeaseWhileAPromiseIsInEffect() {
    script.joined();
    script.advance(5_000);
    assertThat(requestPromise(30).millis()).isEqualTo(2_000);
    script.ackLatest();

    script.receive(script.assignment(hold(31)));
    script.advance(KEPT_MILLIS - 1);
    assertThat(script.takeEffects()).doesNotContain("onActive 31");
    script.advance(1);

    assertThat(script.takeEffects()).contains("onActive 31");
  }

  @Test
  void waitingForAPromiseToExpireDoesNotCountAgainstThePromoteDeadline() {
    script.promoteMillis = 1_000;
    script.joined();
    assertThat(requestPromise(30).millis()).isEqualTo(2_000);

    script.receive(script.assignment(hold(31)));
    script.advance(KEPT_MILLIS + 999);

    assertThat(script.lease(31).phase()).isEqualTo(LeaseLifecycle.Phase.STARTING);
  }

  @Test
  void refusesToPromiseWhileStartingActiveOrStopping() {
    script.joined();
    requestPromise(30);
    script.receive(script.assignment(hold(31)));
    assertThat(requestPromise(30).millis()).isZero();
    script.advance(KEPT_MILLIS);
    script.onActiveReturns(31, null);
    assertThat(requestPromise(30).millis()).isZero();

    script.receive(script.assignment(CoreScript.stop(31)));
    assertThat(requestPromise(40).refusal()).contains("still stopping");
    script.onPassiveReturns(31);

    assertThat(requestPromise(30).refusal())
        .isEqualTo("the peer has been granted a later epoch: 31");
    assertThat(requestPromise(40).millis()).isEqualTo(2_000);
  }

  @Test
  void stopsPromisingToAHolderThatWasGivenUpAndConfirmsTheEndOfItsLastPromise() {
    script.joined();
    script.ackLatest();
    assertThat(requestPromise(30).millis()).isEqualTo(2_000);

    assign(true, 31);

    assertThat(requestPromise(30).refusal())
        .isEqualTo("the coordinators have ended all epochs below 31");
    assertThat(script.lastReport().promisesEndedBelow()).isZero();
    script.advanceRenewing(7_000);
    assertThat(script.lastReport().promisesEndedBelow()).isEqualTo(31);
    assertThat(requestPromise(31).millis()).isEqualTo(2_000);
  }

  @Test
  void keepsItsFloorUntilTheCoordinatorsNameAnother() {
    script.joined();
    assign(false, 31);

    assign(false, 0);
    assertThat(requestPromise(30).millis()).isZero();

    assign(false, 30);
    assertThat(requestPromise(30).millis()).isEqualTo(2_000);
  }

  private void assign(boolean awaited, long floor) {
    script.peers =
        new InboundMessage.Peers(OfferedPeers.NONE, OfferedPeers.NONE, awaited, awaited, floor);
    script.receive(script.assignment());
  }

  @Test
  void promisesOnlyIfRunningAndAddressedByTheRequest() {
    assertThat(requestPromise(30).refusal()).isEqualTo("the peer's agent is not running");
    script.joined();

    assertThat(script.asked("cluster", CoreScript.GROUP, "another", 30).millis()).isZero();
    assertThat(script.asked("another", CoreScript.GROUP, "incarnation", 30).millis()).isZero();
    assertThat(script.asked("cluster", "another", "incarnation", 30).millis()).isZero();
    assertThat(requestPromise(30).millis()).isEqualTo(2_000);
    script.core.close(script.now());
    assertThat(requestPromise(30).millis()).isZero();
  }

  @Test
  void honorsPossiblePromisesOfPreviousIncarnations() {
    script.peers = new InboundMessage.Peers(OfferedPeers.NONE, OfferedPeers.NONE, true, false, 0);
    script.joined();
    script.advance(500);

    script.receive(script.assignment(hold(31)));
    script.advance(KEPT_MILLIS - 501);
    assertThat(script.takeEffects()).doesNotContain("onActive 31");
    script.advance(1);

    assertThat(script.takeEffects()).contains("onActive 31");
  }

  @Test
  void aClockJumpDoesNotShortenAPromise() {
    script.joined();
    requestPromise(30);

    script.suspend(10_000);
    script.core.tick(script.now());
    script.ackLatest();
    script.advance(1_000);
    script.ackLatest();
    script.receive(script.assignment(hold(31)));
    script.advance(KEPT_MILLIS - 1_001);
    assertThat(script.takeEffects()).doesNotContain("onActive 31");
    script.advance(1);

    assertThat(script.takeEffects()).contains("onActive 31");
  }
}
