package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the promises to stay passive that a member gives to the active member of its group. A
 * promise lasts 2 s, and the member keeps it for 2.02 s to allow for clock drift.
 */
class GivenPromisesTest {
  private static final long KEPT = 2_020;

  private final CoreScript script = new CoreScript();

  private PromiseResponse asked(long epoch) {
    return script.asked("cluster", CoreScript.GROUP, "incarnation", epoch);
  }

  @Test
  void whoPromisesStartsNothingMeanwhile() {
    script.joined();
    script.pass(5_000);
    assertThat(asked(30).millis()).isEqualTo(2_000);
    script.ackLatest();

    script.receive(script.set(hold(31)));
    script.pass(KEPT - 1);
    assertThat(script.news()).doesNotContain("onActive 31");
    script.pass(1);

    assertThat(script.news()).contains("onActive 31");
  }

  @Test
  void thatTimeIsNotTakenFromThePromotion() {
    script.promote = 1_000;
    script.joined();
    assertThat(asked(30).millis()).isEqualTo(2_000);

    script.receive(script.set(hold(31)));
    script.pass(KEPT + 999);

    assertThat(script.tenure(31).phase()).isEqualTo(LeaseLifecycle.Phase.STARTING);
  }

  @Test
  void whoIsActiveOrAboutToBePromisesNothing() {
    script.joined();
    asked(30);
    script.receive(script.set(hold(31)));
    assertThat(asked(30).millis()).isZero();
    script.pass(KEPT);
    script.onActiveReturns(31, null);
    assertThat(asked(30).millis()).isZero();

    script.receive(script.set(CoreScript.stop(31)));
    assertThat(asked(40).refusal()).contains("still stopping");
    script.onPassiveReturns(31);

    assertThat(asked(30).refusal()).isEqualTo("the peer has been granted a later epoch: 31");
    assertThat(asked(40).millis()).isEqualTo(2_000);
  }

  @Test
  void onlyTheProcessThatIsAskedPromises() {
    assertThat(asked(30).refusal()).isEqualTo("the peer's agent is not running");
    script.joined();

    assertThat(script.asked("cluster", CoreScript.GROUP, "another", 30).millis()).isZero();
    assertThat(script.asked("another", CoreScript.GROUP, "incarnation", 30).millis()).isZero();
    assertThat(script.asked("cluster", "another", "incarnation", 30).millis()).isZero();
    assertThat(asked(30).millis()).isEqualTo(2_000);
    script.core.close(script.now());
    assertThat(asked(30).millis()).isZero();
  }

  @Test
  void whatItsPredecessorsMayHavePromisedIsKeptWhereSomebodyMayRelyOnIt() {
    script.peers = new InboundMessage.Peers(PeerList.NONE, PeerList.NONE, true);
    script.joined();
    script.pass(500);

    script.receive(script.set(hold(31)));
    script.pass(KEPT - 501);
    assertThat(script.news()).doesNotContain("onActive 31");
    script.pass(1);

    assertThat(script.news()).contains("onActive 31");
  }

  @Test
  void aLeapOfTheClockMakesNoPromiseShorter() {
    script.joined();
    asked(30);

    script.suspend(10_000);
    script.core.tick(script.now());
    script.ackLatest();
    script.pass(1_000);
    script.ackLatest();
    script.receive(script.set(hold(31)));
    script.pass(KEPT - 1_001);
    assertThat(script.news()).doesNotContain("onActive 31");
    script.pass(1);

    assertThat(script.news()).contains("onActive 31");
  }
}
