package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.forced;
import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.requested;
import static io.baton.agent.internal.protocol.CoreScript.stop;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.OutboundMessage.ForcedStop;
import io.baton.agent.internal.protocol.OutboundMessage.Lapse;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.agreement.OfferedPeers;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests releases that the coordinator requests. The TTL is 10 s, so the local deadline is 8.9 s
 * after the last acknowledged keepalive was sent, and the margin is 1 s.
 */
class ReleaseRequestTest {
  private static final long SIX_TTLS = 60_000;
  private static final SlotEpoch GRANT = new SlotEpoch(0, 30);

  private final CoreScript script = CoreScript.releasing(false).joined();

  private LeaseLifecycle requestedWhileATaskRuns() {
    LeaseLifecycle lease = script.activate(30);
    script.tasks.add(30L);
    script.takeEffects();
    script.receive(script.assignment(requested(30)));
    return lease;
  }

  private LeaseLifecycle inOnPassive() {
    LeaseLifecycle lease = script.activate(30);
    script.receive(script.assignment(requested(30)));
    assertThat(script.takeEffects()).contains("onPassive 30 SWITCHOVER");
    return lease;
  }

  private long millisToStop(LeaseLifecycle lease) {
    return lease.remainingToStopAt(script.now().nanos()) / NanoTimes.MILLI;
  }

  @Test
  void aQuickStopTakesTheSameStepsAsARevocation() {
    CoreScript revoked = CoreScript.releasing(false).joined();
    for (CoreScript each : List.of(script, revoked)) {
      each.activate(30);
      each.takeEffects();
      each.receive(each.assignment(each == script ? requested(30) : stop(30)));
      each.onPassiveReturns(30);
    }

    assertThat(script.takeEffects()).isEqualTo(revoked.takeEffects());
    assertThat(script.lastReport()).isEqualTo(revoked.lastReport());
  }

  @Test
  void onPassiveMayTakeManyTtlsAndIsNotInterrupted() {
    LeaseLifecycle lease = inOnPassive();

    script.advanceRenewing(SIX_TTLS);

    assertThat(script.isValid(lease)).isFalse();
    assertThat(millisToStop(lease)).isGreaterThan(6_000);
    assertThat(script.takeEffects()).allMatch(line -> line.startsWith("send"));
    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.lastReport().lapsed()).isEmpty();
    assertThat(script.lastReport().releases().forced()).isEmpty();
    assertThat(millisToStop(lease)).isZero();
  }

  @Test
  void theLeaseStaysValidUntilTheTasksInFlightHaveReturned() {
    LeaseLifecycle lease = requestedWhileATaskRuns();
    script.advanceRenewing(SIX_TTLS);
    assertThat(script.isValid(lease)).isTrue();
    assertThat(lease.isReleaseRequested()).isTrue();
    assertThat(script.takeEffects()).allMatch(line -> line.startsWith("send"));

    script.tasks.clear();
    script.core.onTasksReturned(script.now(), CoreScript.GROUP);

    assertThat(script.isValid(lease)).isFalse();
    assertThat(script.takeEffects()).contains("onPassive 30 SWITCHOVER");
  }

  @Test
  void aStopThatIsCutOffIsEscalatedWithinTheMarginOfTheRenewedDeadline() {
    LeaseLifecycle lease = inOnPassive();
    script.advanceRenewing(SIX_TTLS);

    script.advance(millisToStop(lease) + 399);
    assertThat(script.takeEffects()).doesNotContain("interrupt 30");
    script.advance(1);
    assertThat(script.takeEffects()).contains("interrupt 30").doesNotContain("emergency 30");
    script.advance(200);
    assertThat(script.takeEffects()).contains("emergency 30").doesNotContain("halt 30");
    script.advance(200);
    assertThat(script.takeEffects()).contains("halt 30");
  }

  @Test
  void aLateRenewalDoesNotExtendAStopWhoseDeadlineHasPassed() {
    LeaseLifecycle lease = inOnPassive();
    script.advance(millisToStop(lease));

    script.welcome(CoreScript.SESSION, script.assignment(requested(30)));
    script.ackLatest();

    assertThat(millisToStop(lease)).isZero();
    assertThat(script.lastReport().lapsed())
        .extracting(Lapse::cause)
        .containsExactly(Cause.DEADLINE);
  }

  @Test
  void aSuspensionOfUnknownLengthEndsAStopThatIsNotConfirmedAgain() {
    LeaseLifecycle lease = inOnPassive();

    script.suspendUnmeasured();
    script.core.tick(script.now());

    assertThat(millisToStop(lease)).isZero();
    script.advance(1_400);
    assertThat(script.takeEffects()).contains("interrupt 30");
  }

  @Test
  void anAbortBeforeOnPassiveResumesUnderTheSameEpoch() {
    LeaseLifecycle lease = requestedWhileATaskRuns();

    script.receive(script.assignment(hold(30)));
    script.tasks.clear();
    script.advanceRenewing(SIX_TTLS);

    assertThat(script.isValid(lease)).isTrue();
    assertThat(lease.isReleaseRequested()).isFalse();
    assertThat(script.takeEffects()).allMatch(line -> line.startsWith("send"));
  }

  @Test
  void anAbortDuringOnPassiveIsAnsweredWithDemotingAndNeverRevivesTheEpoch() {
    LeaseLifecycle lease = inOnPassive();

    script.receive(script.assignment(hold(30)));
    assertThat(script.lastReport().releases().demoting()).containsExactly(GRANT);
    script.advanceRenewing(SIX_TTLS);
    assertThat(script.isValid(lease)).isFalse();
    script.onPassiveReturns(30);

    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.lastReport().releases().demoting()).isEmpty();
    assertThat(script.takeEffects()).allMatch(line -> line.startsWith("send"));
  }

  @Test
  void forceInterruptsOnPassiveAtOnceAndFreezesItsDeadline() {
    LeaseLifecycle lease = inOnPassive();

    script.receive(script.assignment(forced(30)));

    assertThat(script.takeEffects()).containsOnlyOnce("interrupt 30");
    long frozen = millisToStop(lease);
    script.advanceRenewing(4_000);
    assertThat(millisToStop(lease)).isEqualTo(frozen - 4_000);
    script.onPassiveReturns(30);
    assertThat(script.lastReport().releases().forced())
        .extracting(ForcedStop::epoch)
        .containsExactly(30L);
  }

  @Test
  void forceInterruptsTheTasksAfterAGracePeriodAndSparesTheOnPassiveThatFollows() {
    LeaseLifecycle lease = requestedWhileATaskRuns();

    script.receive(script.assignment(forced(30)));

    assertThat(script.isValid(lease)).isFalse();
    script.advance(999);
    assertThat(script.takeEffects())
        .contains("onPassive 30 SWITCHOVER")
        .doesNotContain("interrupt tasks 30", "interrupt 30");
    script.advance(1);
    assertThat(script.takeEffects()).contains("interrupt tasks 30").doesNotContain("interrupt 30");
  }

  @Test
  void theGracePeriodTakesAtMostHalfOfTheTimeToStop() {
    script.ttlMillis = 1_000;
    LeaseLifecycle lease = requestedWhileATaskRuns();
    for (int i = 0; i < 200; i++) {
      script.advance(100);
      script.ackLatest();
    }

    script.receive(script.assignment(forced(30)));
    assertThat(millisToStop(lease)).isBetween(100L, 1_000L);
    script.advance(millisToStop(lease) / 2 - 1);

    assertThat(script.takeEffects()).doesNotContain("interrupt tasks 30");
    script.advance(2);
    assertThat(script.takeEffects()).contains("interrupt tasks 30");
  }

  @Test
  void aForceWhoseRequestWasNeverSeenInterruptsTheTasksToo() {
    script.activate(30);
    script.tasks.add(30L);

    script.receive(script.assignment(forced(30)));
    script.advance(1_000);

    assertThat(script.takeEffects()).contains("interrupt tasks 30");
  }

  @Test
  void aRequestDuringOnActiveIsAnsweredWhenBothCallbacksHaveReturned() {
    script.receive(script.assignment(hold(30)));
    script.receive(script.assignment(requested(30)));
    script.advanceRenewing(20_000);
    assertThat(script.takeEffects()).doesNotContain("interrupt 30", "onPassive 30 SWITCHOVER");

    script.onActiveReturns(30, null);
    script.advanceRenewing(SIX_TTLS);
    script.onPassiveReturns(30);

    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.lastReport().releases().forced()).isEmpty();
  }

  @Test
  void aRequestDoesNotLiftThePromoteDeadline() {
    script.receive(script.assignment(hold(30)));
    script.receive(script.assignment(requested(30)));

    script.advanceRenewing(script.promoteMillis);

    assertThat(script.takeEffects()).contains("interrupt 30");
    assertThat(script.lastReport().lapsed())
        .extracting(Lapse::cause)
        .containsExactly(Cause.PROMOTION_TIMEOUT);
  }

  @Test
  void aGrantThatArrivesWithItsRequestIsNeverStarted() {
    script.receive(script.assignment(requested(30)));

    assertThat(script.takeEffects()).doesNotContain("onActive 30");
    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
  }

  @Test
  void aForcedStopByTheServiceIsReportedAndDoesNotBlockReadiness() {
    inOnPassive();

    script.core.onStoppedByForce(script.now(), GROUP, 0, 30, "killed");

    assertThat(script.lastReport().releases().forced())
        .containsExactly(new ForcedStop(0, 30, "killed"));
    assertThat(script.core.status(GROUP).problem()).isEmpty();
  }

  @Test
  void aLostLeaseLeavesNoTimeToStop() {
    LeaseLifecycle lease = inOnPassive();

    script.receive(script.assignment());

    assertThat(millisToStop(lease)).isZero();
    script.advance(400);
    assertThat(script.takeEffects()).contains("interrupt 30");
  }

  @Test
  void underHoldIfFencedAStopOutlastsTheCoordinatorsUntilItIsRevoked() {
    script.lossPolicy = CoordinatorLossPolicy.HOLD_IF_FENCED;
    LeaseLifecycle lease = inOnPassive();

    script.advance(SIX_TTLS);
    assertThat(script.takeEffects()).doesNotContain("interrupt 30");
    assertThat(millisToStop(lease)).isEqualTo(script.ttlMillis);

    script.welcome(CoreScript.SESSION, script.assignment(forced(30)));
    assertThat(script.takeEffects()).contains("interrupt 30");
    assertThat(millisToStop(lease)).isEqualTo(script.demoteMillis);
  }

  @Test
  void underHoldIfPeersAgreeAStopLastsAsLongAsThePromises() {
    OfferedPeers peers = new OfferedPeers(40, List.of(new PeerMember("b", "ib", "b:1")));
    script.lossPolicy = CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE;
    script.peers = new InboundMessage.Peers(peers, peers, false, false, 0);
    LeaseLifecycle lease = inOnPassive();

    for (long passed = 0; passed < SIX_TTLS; passed += 100) {
      script.advance(100);
      script.promiseAllBut();
    }
    assertThat(script.takeEffects()).doesNotContain("interrupt 30");
    assertThat(millisToStop(lease)).isBetween(1L, GivenPromises.PROMISE_MILLIS);

    script.advance(GivenPromises.PROMISE_MILLIS);
    assertThat(script.takeEffects()).contains("interrupt 30", "emergency 30");
  }

  @Test
  void onlyTheFirstAssignmentOfAMembershipCausesAReport() {
    CoreScript joined = new CoreScript().joined();
    joined.takeEffects();

    joined.receive(joined.assignment());
    assertThat(joined.takeEffects()).containsExactly("send Report");

    joined.receive(joined.assignment());
    assertThat(joined.takeEffects()).isEmpty();
  }
}
