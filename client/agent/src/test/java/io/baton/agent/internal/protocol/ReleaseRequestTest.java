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
    LeaseLifecycle tenure = script.active(30);
    script.tasks.add(30L);
    script.news();
    script.receive(script.set(requested(30)));
    return tenure;
  }

  private LeaseLifecycle inOnPassive() {
    LeaseLifecycle tenure = script.active(30);
    script.receive(script.set(requested(30)));
    assertThat(script.news()).contains("onPassive 30 SWITCHOVER");
    return tenure;
  }

  private long millisToStop(LeaseLifecycle tenure) {
    return tenure.remainingToStopAt(script.now().nanos()) / NanoTimes.MILLI;
  }

  @Test
  void aQuickStopTakesTheSameStepsAsARevocation() {
    CoreScript revoked = CoreScript.releasing(false).joined();
    for (CoreScript each : List.of(script, revoked)) {
      each.active(30);
      each.news();
      each.receive(each.set(each == script ? requested(30) : stop(30)));
      each.onPassiveReturns(30);
    }

    assertThat(script.news()).isEqualTo(revoked.news());
    assertThat(script.lastReport()).isEqualTo(revoked.lastReport());
  }

  @Test
  void onPassiveMayTakeManyTtlsAndIsNotInterrupted() {
    LeaseLifecycle tenure = inOnPassive();

    script.passRenewed(SIX_TTLS);

    assertThat(script.valid(tenure)).isFalse();
    assertThat(millisToStop(tenure)).isGreaterThan(6_000);
    assertThat(script.news()).allMatch(line -> line.startsWith("send"));
    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.lastReport().lapsed()).isEmpty();
    assertThat(script.lastReport().forced()).isEmpty();
    assertThat(millisToStop(tenure)).isZero();
  }

  @Test
  void theLeaseStaysValidUntilTheTasksInFlightHaveReturned() {
    LeaseLifecycle tenure = requestedWhileATaskRuns();
    script.passRenewed(SIX_TTLS);
    assertThat(script.valid(tenure)).isTrue();
    assertThat(tenure.isReleaseRequested()).isTrue();
    assertThat(script.news()).allMatch(line -> line.startsWith("send"));

    script.tasks.clear();
    script.core.tick(script.now());

    assertThat(script.valid(tenure)).isFalse();
    assertThat(script.news()).contains("onPassive 30 SWITCHOVER");
  }

  @Test
  void aStopThatIsCutOffIsEscalatedWithinTheMarginOfTheRenewedDeadline() {
    LeaseLifecycle tenure = inOnPassive();
    script.passRenewed(SIX_TTLS);

    script.pass(millisToStop(tenure) + 399);
    assertThat(script.news()).doesNotContain("interrupt 30");
    script.pass(1);
    assertThat(script.news()).contains("interrupt 30").doesNotContain("emergency 30");
    script.pass(200);
    assertThat(script.news()).contains("emergency 30").doesNotContain("halt 30");
    script.pass(200);
    assertThat(script.news()).contains("halt 30");
  }

  @Test
  void aLateRenewalDoesNotExtendAStopWhoseDeadlineHasPassed() {
    LeaseLifecycle tenure = inOnPassive();
    script.pass(millisToStop(tenure));

    script.welcome(CoreScript.SESSION, script.set(requested(30)));
    script.ackLatest();

    assertThat(millisToStop(tenure)).isZero();
    assertThat(script.lastReport().lapsed())
        .extracting(Lapse::cause)
        .containsExactly(Cause.DEADLINE);
  }

  @Test
  void aSuspensionOfUnknownLengthEndsAStopThatIsNotConfirmedAgain() {
    LeaseLifecycle tenure = inOnPassive();

    script.doubt();
    script.core.tick(script.now());

    assertThat(millisToStop(tenure)).isZero();
    script.pass(1_400);
    assertThat(script.news()).contains("interrupt 30");
  }

  @Test
  void anAbortBeforeOnPassiveResumesUnderTheSameEpoch() {
    LeaseLifecycle tenure = requestedWhileATaskRuns();

    script.receive(script.set(hold(30)));
    script.tasks.clear();
    script.passRenewed(SIX_TTLS);

    assertThat(script.valid(tenure)).isTrue();
    assertThat(tenure.isReleaseRequested()).isFalse();
    assertThat(script.news()).allMatch(line -> line.startsWith("send"));
  }

  @Test
  void anAbortDuringOnPassiveIsAnsweredWithDemotingAndNeverRevivesTheEpoch() {
    LeaseLifecycle tenure = inOnPassive();

    script.receive(script.set(hold(30)));
    assertThat(script.lastReport().demoting()).containsExactly(GRANT);
    script.passRenewed(SIX_TTLS);
    assertThat(script.valid(tenure)).isFalse();
    script.onPassiveReturns(30);

    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.lastReport().demoting()).isEmpty();
    assertThat(script.news()).allMatch(line -> line.startsWith("send"));
  }

  @Test
  void forceInterruptsOnPassiveAtOnceAndFreezesItsDeadline() {
    LeaseLifecycle tenure = inOnPassive();

    script.receive(script.set(forced(30)));

    assertThat(script.news()).containsOnlyOnce("interrupt 30");
    long frozen = millisToStop(tenure);
    script.passRenewed(4_000);
    assertThat(millisToStop(tenure)).isEqualTo(frozen - 4_000);
    script.onPassiveReturns(30);
    assertThat(script.lastReport().forced()).extracting(ForcedStop::epoch).containsExactly(30L);
  }

  @Test
  void forceInterruptsTheTasksAndSparesTheOnPassiveThatFollows() {
    LeaseLifecycle tenure = requestedWhileATaskRuns();

    script.receive(script.set(forced(30)));

    assertThat(script.valid(tenure)).isFalse();
    assertThat(script.news())
        .containsSubsequence("interrupt tasks 30", "onPassive 30 SWITCHOVER")
        .doesNotContain("interrupt 30");
  }

  @Test
  void aForceWhoseRequestWasNeverSeenInterruptsTheTasksToo() {
    script.active(30);
    script.tasks.add(30L);

    script.receive(script.set(forced(30)));

    assertThat(script.news()).contains("interrupt tasks 30");
  }

  @Test
  void aRequestDuringOnActiveIsAnsweredWhenBothCallbacksHaveReturned() {
    script.receive(script.set(hold(30)));
    script.receive(script.set(requested(30)));
    script.passRenewed(20_000);
    assertThat(script.news()).doesNotContain("interrupt 30", "onPassive 30 SWITCHOVER");

    script.onActiveReturns(30, null);
    script.passRenewed(SIX_TTLS);
    script.onPassiveReturns(30);

    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.lastReport().forced()).isEmpty();
  }

  @Test
  void aRequestDoesNotLiftThePromoteDeadline() {
    script.receive(script.set(hold(30)));
    script.receive(script.set(requested(30)));

    script.passRenewed(script.promote);

    assertThat(script.news()).contains("interrupt 30");
    assertThat(script.lastReport().lapsed())
        .extracting(Lapse::cause)
        .containsExactly(Cause.PROMOTION_TIMEOUT);
  }

  @Test
  void aGrantThatArrivesWithItsRequestIsNeverStarted() {
    script.receive(script.set(requested(30)));

    assertThat(script.news()).doesNotContain("onActive 30");
    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
  }

  @Test
  void anOnPassiveThatThrowsIsAForcedStop() {
    inOnPassive();

    script.core.callbackReturned(script.now(), GROUP, 0, 30, CallbackType.ON_PASSIVE, "boom");

    assertThat(script.lastReport().forced())
        .containsExactly(new ForcedStop(0, 30, "onPassive failed: boom"));
  }

  @Test
  void aForcedStopByTheServiceIsReportedAndIsNoProblemOfTheMember() {
    inOnPassive();

    script.core.stoppedByForce(script.now(), GROUP, 0, 30, "killed");

    assertThat(script.lastReport().forced()).containsExactly(new ForcedStop(0, 30, "killed"));
    assertThat(script.core.obstacle(GROUP)).isEqualTo(ReadinessBlocker.NONE);
  }

  @Test
  void aLostLeaseLeavesNoTimeToStop() {
    LeaseLifecycle tenure = inOnPassive();

    script.receive(script.set());

    assertThat(millisToStop(tenure)).isZero();
    script.pass(400);
    assertThat(script.news()).contains("interrupt 30");
  }

  @Test
  void underHoldIfFencedAStopOutlastsTheCoordinatorsUntilItIsRevoked() {
    script.onLoss = CoordinatorLossPolicy.HOLD_IF_FENCED;
    LeaseLifecycle tenure = inOnPassive();

    script.pass(SIX_TTLS);
    assertThat(script.news()).doesNotContain("interrupt 30");
    assertThat(millisToStop(tenure)).isEqualTo(script.ttl);

    script.welcome(CoreScript.SESSION, script.set(forced(30)));
    assertThat(script.news()).contains("interrupt 30");
    assertThat(millisToStop(tenure)).isEqualTo(script.demote);
  }

  @Test
  void underHoldIfPeersAgreeAStopLastsAsLongAsThePromises() {
    PeerList peers = new PeerList(40, List.of(new Peer("b", "ib", "b:1")));
    script.onLoss = CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE;
    script.peers = new InboundMessage.Peers(peers, peers, false);
    LeaseLifecycle tenure = inOnPassive();

    for (long passed = 0; passed < SIX_TTLS; passed += 100) {
      script.pass(100);
      script.promiseAllBut();
    }
    assertThat(script.news()).doesNotContain("interrupt 30");
    assertThat(millisToStop(tenure)).isBetween(1L, GivenPromises.MILLIS);

    script.pass(GivenPromises.MILLIS);
    assertThat(script.news()).contains("interrupt 30", "emergency 30");
  }

  @Test
  void theAgentReportsWhenTheClusterReachesFeatureLevel3() {
    CoreScript older = new CoreScript().joined();
    older.active(30);
    older.news();

    older.acceptsReleasing = true;
    older.receive(older.set(hold(30)));

    assertThat(older.news()).containsExactly("send Report");
  }
}
