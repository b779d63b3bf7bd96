package io.baton.agent.internal.protocol.agreement;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.InboundMessage.JoinRefused.Reason;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a holder that has stopped for lack of promises, and whose peers then promise again. */
class RestartAfterGapTest {
  private static final OfferedPeers LIST =
      new OfferedPeers(
          40, List.of(new PeerMember("b", "ib", "b:1"), new PeerMember("c", "ic", "c:1")));

  private final CoreScript script = new CoreScript();

  private LeaseLifecycle workOnPromises() {
    script.lossPolicy = CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE;
    script.joined();
    LeaseLifecycle lease = script.activate(30);
    script.peers = new InboundMessage.Peers(LIST, LIST, false, true, 0);
    script.receive(script.assignment(hold(30)));
    advanceWithPromises(20_000);
    script.takeEffects();
    return lease;
  }

  /** Lets c pause until the lease has ended. */
  private void lapse() {
    script.takeEffects();
    advanceWithPromises(2_500, "c");
    assertThat(script.takeEffects()).contains("onPassive 30 DEADLINE");
  }

  private LeaseLifecycle stopForLackOfPromises() {
    LeaseLifecycle first = workOnPromises();
    lapse();
    script.onPassiveReturns(30);
    return first;
  }

  private void advanceWithPromises(long millis, String... unresponsive) {
    for (long passed = 0; passed < millis; passed += 100) {
      script.advance(100);
      script.promiseAllBut(unresponsive);
    }
  }

  private boolean startsWithin(long millis, String... unresponsive) {
    advanceWithPromises(millis, unresponsive);
    return script.takeEffects().contains("onActive 30");
  }

  @Test
  void theHolderStartsAgainOnceAllPeersPromise() {
    LeaseLifecycle first = stopForLackOfPromises();
    assertThat(startsWithin(10_000, "c")).isFalse();

    assertThat(startsWithin(600)).isTrue();
    advanceWithPromises(5_000); // a slow start
    script.onActiveReturns(30, null);
    advanceWithPromises(120_000);

    assertThat(script.isValid(script.lease(30))).isTrue();
    assertThat(script.isValid(first)).isFalse();
    assertThat(script.core.isOnPromises(GROUP)).isTrue();
  }

  @Test
  void itStartsAgainAfterEachGap() {
    workOnPromises();

    for (int gap = 0; gap < 3; gap++) {
      lapse();
      script.onPassiveReturns(30);
      assertThat(startsWithin(40_000, "c")).isFalse();
      assertThat(startsWithin(600)).isTrue();
      script.onActiveReturns(30, null);
    }
  }

  @Test
  void itWaitsUntilItsEarlierWorkHasStopped() {
    workOnPromises();
    lapse();
    assertThat(startsWithin(3_000)).isFalse();

    script.onPassiveReturns(30);

    assertThat(startsWithin(600)).isTrue();
  }

  @Test
  void itWaitsUntilItIsReady() {
    stopForLackOfPromises();
    script.core.setReadiness(script.now(), GROUP, Readiness.SYNCING, "");
    assertThat(startsWithin(3_000)).isFalse();

    script.core.setReadiness(script.now(), GROUP, Readiness.READY, "");

    assertThat(startsWithin(600)).isTrue();
  }

  @Test
  void itKeepsItsOwnPromiseToALaterHolder() {
    stopForLackOfPromises();

    assertThat(script.asked("cluster", GROUP, "incarnation", 31).millis()).isPositive();

    assertThat(startsWithin(2_000)).isFalse();
  }

  @Test
  void theSecondRunClaimsTheLeaseLikeTheFirst() {
    stopForLackOfPromises();
    assertThat(startsWithin(600)).isTrue();
    script.onActiveReturns(30, null);

    script.welcome();
    advanceWithPromises(100);
    assertThat(script.lastJoin().claim().epoch()).isEqualTo(30);
    assertThat(script.lastJoin().stoppedEpoch()).isZero();
    script.joinRevision += 100;
    script.receive(script.assignment(hold(30)));
    script.acceptJoin();
    script.advanceRenewing(30_000);

    assertThat(script.isValid(script.lease(30))).isTrue();
    assertThat(script.lastReport().started()).containsExactly(new OutboundMessage.SlotEpoch(0, 30));
  }

  @Test
  void aClaimantThatIsCutOffAgainStartsAgain() {
    workOnPromises();
    script.welcome();
    advanceWithPromises(20_000);
    lapse();
    script.onPassiveReturns(30);

    assertThat(startsWithin(600)).isTrue();
  }

  /** The stream breaks right afterwards, so the holder cannot know whether its join has arrived. */
  @Test
  void aStopThatMayHaveBeenReportedIsFinal() {
    workOnPromises();
    script.welcome();
    advanceWithPromises(100);
    script.rejectJoin(Reason.CLAIM_DEFERRED);
    script.core.lapse(script.now(), GROUP, "killed by the guard");
    script.onPassiveReturns(30);
    script.advanceRenewing(2_500);
    assertThat(script.lastJoin().stoppedEpoch()).isEqualTo(30);

    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("down"));

    assertThat(startsWithin(5_000)).isFalse();
  }

  @Test
  void coordinatorsThatReturnInTheGapDecide() {
    stopForLackOfPromises();

    script.welcome(SESSION, script.assignment(hold(30)));

    assertThat(script.lastReport().stopped()).containsExactly(new OutboundMessage.SlotEpoch(0, 30));
    assertThat(startsWithin(10_000)).isFalse();
  }

  @Test
  void aStopIsFinalAfterAMinute() {
    stopForLackOfPromises();
    advanceWithPromises(60_000, "c");
    script.takeEffects();

    advanceWithPromises(5_000);

    assertThat(script.takeEffects()).noneMatch(line -> line.matches("(onActive|ask) .*"));
  }

  /** The operator has seen no work for a minute, although the deadline was less long ago. */
  @Test
  void theMinuteCountsFromTheBeginningOfAPause() {
    workOnPromises();

    script.suspend(60_000);
    script.core.tick(script.now());
    script.onPassiveReturns(30);
    script.takeEffects();

    assertThat(startsWithin(5_000)).isFalse();
  }

  @Test
  void aSuspensionOfUnknownLengthMakesTheStopFinal() {
    stopForLackOfPromises();

    script.suspendUnmeasured();

    assertThat(startsWithin(5_000)).isFalse();
  }

  @Test
  void workWhoseStopHasFailedIsNotStartedAgain() {
    workOnPromises();
    lapse();

    script.core.onCallbackReturned(script.now(), GROUP, 0, 30, CallbackType.ON_PASSIVE, "failed");

    assertThat(startsWithin(5_000)).isFalse();
  }

  @Test
  void aHolderThatHasResignedStaysStopped() {
    workOnPromises();
    script.core.resign(script.now(), GROUP, false, "");
    advanceWithPromises(2_500, "c");
    script.onPassiveReturns(30);
    script.takeEffects();

    assertThat(startsWithin(5_000)).isFalse();
  }

  @Test
  void aPrimaryOfReplicatedDataStaysStopped() {
    script.replication = ReplicationView.EMPTY;
    stopForLackOfPromises();

    assertThat(startsWithin(5_000)).isFalse();
  }

  /** Such are the promises of 0.6.0. */
  @Test
  void promisesThatDoNotPermitARestartOnlyExtendTheLease() {
    script.peersPermitRestart = false;
    stopForLackOfPromises();

    assertThat(startsWithin(5_000)).isFalse();
  }

  @Test
  void aPeerThatHasLeftAndJoinedAgainPermitsNoRestartOfAnEarlierEpoch() {
    script.joined();
    assertThat(script.asked("cluster", GROUP, "incarnation", 10).permitsRestart()).isTrue();
    script.advanceRenewing(3_000);
    script.activate(++script.revision);

    script.core.leave(script.now(), GROUP, 0);
    script.onPassiveReturns(script.core.leases().getFirst().epoch());
    script.core.join(script.now(), script.lastJoin().member());
    script.receive(script.endedAssignment(Cause.CLOSING));

    PromiseResponse earlier = script.asked("cluster", GROUP, "incarnation", 10);
    assertThat(earlier.millis()).isPositive();
    assertThat(earlier.permitsRestart()).isFalse();
    assertThat(script.asked("cluster", GROUP, "incarnation", 1_000).permitsRestart()).isTrue();
  }
}
