package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.stop;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how a lease starts and ends, how overrunning callbacks are escalated, and how these steps
 * are reported to the cluster (protocol rules 14 to 16).
 */
class LeaseLifecycleTest {
  private final CoreScript script = new CoreScript().joined();

  @Test
  void aGrantIsValidWhileOnActiveRunsAndReportedWhenItHasReturned() {
    script.receive(script.assignment(hold(30)));
    assertThat(script.isValid(script.lease(30))).isTrue();
    assertThat(script.sent(OutboundMessage.Report.class)).allMatch(r -> r.started().isEmpty());
    script.onActiveReturns(30, null);
    assertThat(script.lastReport().started()).containsExactly(new SlotEpoch(0, 30));
  }

  @Test
  void aRevokedLeaseIsInvalidAtOnceAndStoppedOnlyWhenOnPassiveHasReturned() {
    LeaseLifecycle lease = script.activate(30);
    script.takeEffects();
    script.receive(script.assignment(stop(30)));
    assertThat(script.isValid(lease)).isFalse();
    assertThat(script.takeEffects()).contains("onPassive 30 SWITCHOVER");
    assertThat(script.lastReport().stopped()).isEmpty();
    assertThat(script.lastReport().lapsed()).isEmpty();
    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped()).containsExactly(new SlotEpoch(0, 30));
  }

  @Test
  void onPassiveWaitsForAnOnActiveThatIsStillRunning() {
    script.receive(script.assignment(hold(30)));
    script.takeEffects();
    script.receive(script.assignment(stop(30)));
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onPassive"));
    script.onActiveReturns(30, null);
    assertThat(script.takeEffects()).contains("onPassive 30 SWITCHOVER");
  }

  @Test
  void renewalsDoNotExtendTheDeadlineOfARevokedLease() {
    script.activate(30);
    script.receive(script.assignment(stop(30)));
    script.advance(2_000);
    script.ackLatest();
    script.advance(2_000);
    script.ackLatest();
    script.takeEffects();
    script.advance(4_899 + 400);
    assertThat(script.takeEffects()).doesNotContain("emergency 30");
    script.advance(1 + 200);
    assertThat(script.takeEffects()).contains("emergency 30");
  }

  @Test
  void aWaitingGrantThatIsRevokedIsStoppedWithoutACallback() {
    script.activate(30);
    script.receive(script.assignment(stop(30)));
    script.receive(script.assignment(hold(31)));
    script.receive(script.assignment(stop(31)));
    assertThat(script.lastReport().stopped()).containsExactly(new SlotEpoch(0, 31));
    script.takeEffects();
    script.onPassiveReturns(30);
    assertThat(script.takeEffects()).doesNotContain("onActive 31");
  }

  @Test
  void theNextGrantWaitsForThePreviousOnPassive() {
    script.activate(30);
    script.receive(script.assignment(stop(30)));
    script.receive(script.assignment(hold(31)));
    assertThat(script.takeEffects()).doesNotContain("onActive 31");
    script.onPassiveReturns(30);
    assertThat(script.takeEffects()).contains("onActive 31");
  }

  @Test
  void anEndedLeaseIsReportedWithEveryKeepaliveUntilItIsUnassigned() {
    script.activate(30);
    script.core.resign(script.now(), CoreScript.GROUP, false, "done");
    script.onPassiveReturns(30);
    for (int i = 0; i < 3; i++) {
      int before = script.sent(OutboundMessage.Report.class).size();
      script.ackLatest();
      script.advance(2_000);
      assertThat(script.sent(OutboundMessage.Report.class).size()).isGreaterThan(before);
      assertThat(script.lastReport().releases().releasing())
          .extracting(OutboundMessage.Lapse::cause)
          .containsExactly(Cause.RESIGNED);
      assertThat(script.lastReport().stopped()).containsExactly(new SlotEpoch(0, 30));
    }
    script.receive(script.assignment());
    int before = script.sent(OutboundMessage.Report.class).size();
    script.ackLatest();
    script.advance(2_000);
    assertThat(script.sent(OutboundMessage.Report.class)).hasSize(before);
  }

  @Test
  void aFailedPromotionIsReportedAndCleanedUpWithAGrowingBackoff() {
    script.receive(script.assignment(hold(30)));
    script.takeEffects();
    script.onActiveReturns(30, "boom");
    assertThat(script.takeEffects()).contains("onPassive 30 PROMOTION_FAILED");
    assertThat(script.lastReport().lapsed())
        .extracting(OutboundMessage.Lapse::detail)
        .containsExactly("boom");
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);
    script.onPassiveReturns(30);
    script.receive(script.assignment());
    script.advance(1_000);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);

    script.ackLatest();
    script.receive(script.assignment(hold(31)));
    script.onActiveReturns(31, "boom");
    script.onPassiveReturns(31);
    script.receive(script.assignment());
    script.advance(1_999);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);
    script.advance(1);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
  }

  @Test
  void aPromotionThatTakesTooLongIsInterruptedAndGivenUp() {
    script.promoteMillis = 3_000;
    script.receive(script.assignment(hold(30)));
    script.advance(1_500);
    script.ackLatest();
    script.takeEffects();
    script.advance(1_500);
    assertThat(script.takeEffects()).contains("interrupt 30");
    assertThat(script.lease(30).cause()).isEqualTo(Cause.PROMOTION_TIMEOUT);
    assertThat(script.lastReport().lapsed())
        .extracting(OutboundMessage.Lapse::cause)
        .containsExactly(Cause.PROMOTION_TIMEOUT);
    assertThat(script.lastReport().stopped()).isEmpty();
  }

  @Test
  void aGrantThatCannotBeStartedInTimeIsGivenUp() {
    script.activate(30);
    script.promoteMillis = 1_000;
    script.receive(script.assignment(stop(30)));
    script.receive(script.assignment(hold(31)));
    script.advance(1_000);
    assertThat(script.lastReport().lapsed())
        .extracting(OutboundMessage.Lapse::cause)
        .containsExactly(Cause.PROMOTION_TIMEOUT);
    assertThat(script.lastReport().stopped()).containsExactly(new SlotEpoch(0, 31));
  }

  @Test
  void anOverrunningOnPassiveIsInterruptedAtTheDemoteDeadline() {
    script.activate(30);
    script.demoteMillis = 1_500;
    script.receive(script.assignment(stop(30)));
    script.advance(1_499);
    assertThat(script.takeEffects()).doesNotContain("interrupt 30");
    script.advance(1);
    assertThat(script.takeEffects()).contains("interrupt 30");
  }

  @Test
  void aCallbackThatOutlivesItsLeaseIsEscalatedStepByStepWithinTheMargin() {
    CoreScript strict = new CoreScript(true).joined();
    strict.demoteMillis = 60_000;
    strict.activate(30);
    strict.advance(8_899);
    strict.takeEffects();
    strict.advance(1);
    assertThat(strict.takeEffects())
        .contains("onPassive 30 DEADLINE")
        .doesNotContain("interrupt 30");
    strict.advance(400);
    assertThat(strict.takeEffects()).contains("interrupt 30").doesNotContain("emergency 30");
    strict.advance(200);
    assertThat(strict.takeEffects()).contains("emergency 30").doesNotContain("halt 30");
    strict.advance(200);
    assertThat(strict.takeEffects()).contains("halt 30");
  }

  @Test
  void aCallbackThatCouldNotBeDispatchedIsRetriedAtTheNextTick() {
    script.threadsExhausted = true;
    assertThatThrownBy(() -> script.receive(script.assignment(hold(30))))
        .isInstanceOf(OutOfMemoryError.class);
    script.threadsExhausted = false;
    script.takeEffects();
    script.core.tick(script.now());
    assertThat(script.takeEffects()).contains("onActive 30");
    script.onActiveReturns(30, null);

    script.threadsExhausted = true;
    assertThatThrownBy(() -> script.receive(script.assignment(stop(30))))
        .isInstanceOf(OutOfMemoryError.class);
    script.threadsExhausted = false;
    script.takeEffects();
    script.core.tick(script.now());
    assertThat(script.takeEffects()).contains("onPassive 30 SWITCHOVER");
  }

  @Test
  void haltsEvenIfNoThreadIsAvailableForTheEmergencyHook() {
    CoreScript strict = new CoreScript(true).joined();
    strict.activate(30);
    strict.threadsExhausted = true;
    for (int i = 0; i < 120; i++) {
      strict.advanceWithoutTick(100);
      try {
        strict.core.tick(strict.now());
      } catch (OutOfMemoryError e) {
        // The next iteration ticks the core again.
      }
    }
    assertThat(strict.takeEffects())
        .contains("interrupt 30", "halt 30")
        .doesNotContain("emergency 30");
  }

  @Test
  void anErrorInOneGroupDoesNotAffectTheOthers() {
    for (String failing : List.of("g", "h")) {
      CoreScript both = CoreScript.of("g", "h");
      both.core.start(both.now());
      both.welcome(
          CoreScript.SESSION,
          both.assignment("g", 30, hold(30)),
          both.assignment("h", 31, hold(31)));
      both.core.tick(both.now());
      both.receive(
          new InboundMessage.Ack(
              CoreScript.SESSION,
              both.revision,
              both.lastKeepAlive(),
              List.of(
                  new InboundMessage.Coverage("g", CoreScript.JOIN_REVISION, both.ttlMillis, false),
                  new InboundMessage.Coverage(
                      "h", CoreScript.JOIN_REVISION, both.ttlMillis, false)),
              null));
      both.core.onCallbackReturned(both.now(), "g", 0, 30, CallbackType.ON_ACTIVE, null);
      both.core.onCallbackReturned(both.now(), "h", 0, 31, CallbackType.ON_ACTIVE, null);
      both.failingGroup = failing;
      both.advanceWithoutTick(both.ttlMillis);
      assertThatThrownBy(() -> both.core.tick(both.now())).hasMessage("injected failure");
      assertThat(both.takeEffects())
          .contains("onPassive " + (failing.equals("g") ? 31 : 30) + " DEADLINE");
    }
  }

  @Test
  void nothingIsHaltedUnlessConfigured() {
    script.activate(30);
    script.advance(20_000);
    assertThat(script.takeEffects()).contains("emergency 30").doesNotContain("halt 30");
  }

  @Test
  void aLateWatchdogStillGivesCallbacksTimeBeforeEscalating() {
    script.activate(30);
    script.takeEffects();
    script.advanceWithoutTick(30_000);
    script.core.tick(script.now());
    assertThat(script.takeEffects())
        .contains("onPassive 30 DEADLINE")
        .doesNotContain("interrupt 30", "emergency 30");
    script.advance(400);
    assertThat(script.takeEffects()).contains("interrupt 30").doesNotContain("emergency 30");
  }

  @Test
  void aMemberIsNotACandidateForASecondAfterResigning() {
    script.activate(30);
    script.core.resign(script.now(), CoreScript.GROUP, false, "");
    script.advance(GroupMembership.REPORT_DELAY / NanoTimes.MILLI);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.SYNCING);
    script.onPassiveReturns(30);
    script.receive(script.assignment());
    script.advance(1_000);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
  }

  @Test
  void resigningAnEarlierEpochDoesNotAffectTheCurrentLease() {
    script.activate(30);
    script.receive(script.assignment(stop(30)));
    script.onPassiveReturns(30);
    LeaseLifecycle next = script.activate(31);
    script.core.resign(script.now(), CoreScript.GROUP, 30, true, "late");
    assertThat(script.isValid(next)).isTrue();
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
    script.core.resign(script.now(), CoreScript.GROUP, 31, false, "done");
    assertThat(script.isValid(next)).isFalse();
  }

  @Test
  void aReadinessChangeIsReportedAndDoesNotEndTheLease() {
    LeaseLifecycle lease = script.activate(30);
    script.core.setReadiness(script.now(), CoreScript.GROUP, Readiness.UNHEALTHY, "disk");
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);
    assertThat(script.lastReport().health().reason()).isEqualTo("disk");
    assertThat(script.isValid(lease)).isTrue();
  }

  @Test
  void aChangedReadinessDetailIsReported() {
    script.activate(30);
    script.core.setReadiness(script.now(), CoreScript.GROUP, Readiness.UNHEALTHY, "disk");
    script.core.setReadiness(script.now(), CoreScript.GROUP, Readiness.UNHEALTHY, "disk, network");
    assertThat(script.lastReport().health().reason()).isEqualTo("disk, network");
  }

  @Test
  void stopsReportsAndRejoinsWhenTheGroupIsDeleted() {
    script.activate(30);
    script.takeEffects();
    script.receive(
        script.endedAssignment(
            Cause.GROUP_DELETED,
            new InboundMessage.AssignedLease(0, 30, Cause.GROUP_DELETED, null)));
    assertThat(script.takeEffects()).contains("onPassive 30 GROUP_DELETED");
    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped()).containsExactly(new SlotEpoch(0, 30));
    script.advance(100);
    assertThat(script.takeEffects()).contains("send Join");
  }

  // ------------------------------------------------------------------ closing

  @Test
  void aClosingAgentIsPassiveThenStoppedThenLeavesThenClosesItsSession() {
    script.activate(30);
    script.takeEffects();
    script.core.close(script.now());
    script.advance(GroupMembership.REPORT_DELAY / NanoTimes.MILLI);
    assertThat(script.takeEffects()).contains("onPassive 30 CLOSING").doesNotContain("send Leave");
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.SYNCING);
    script.onPassiveReturns(30);
    assertThat(script.takeEffects())
        .containsExactly("send Report", "send Leave", "send CloseSession");
    script.receive(new InboundMessage.SessionGone(CoreScript.SESSION, ++script.revision, "left"));
    assertThat(script.takeEffects()).contains("closed");
    script.advance(60_000);
    assertThat(script.takeEffects()).isEmpty();
  }

  @Test
  void aQuickStopIsSentAsOneReport() {
    CoreScript script = new CoreScript().joined();
    script.activate(10);
    int reports = script.sent(OutboundMessage.Report.class).size();
    script.core.close(script.now());
    script.onPassiveReturns(10);

    assertThat(script.sent(OutboundMessage.Report.class)).hasSize(reports + 1);
    assertThat(script.lastReport().releases().releasing()).hasSize(1);
    assertThat(script.lastReport().stopped()).hasSize(1);
  }

  @Test
  void aSlowStopIsReportedBeforeItCompletes() {
    CoreScript script = new CoreScript().joined();
    script.activate(10);
    script.core.close(script.now());
    assertThat(script.lastReport().releases().releasing()).isEmpty();
    assertThat(script.core.nextWakeNanos())
        .isEqualTo(script.now().nanos() + GroupMembership.REPORT_DELAY);
    script.advance(GroupMembership.REPORT_DELAY / NanoTimes.MILLI);

    assertThat(script.lastReport().releases().releasing()).hasSize(1);
    assertThat(script.lastReport().stopped()).isEmpty();
  }

  @Test
  void theCloseRequestIsRepeatedOnANewStream() {
    script.core.close(script.now());
    assertThat(script.takeEffects()).contains("send CloseSession");
    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.welcome(CoreScript.SESSION, script.assignment());
    assertThat(script.takeEffects()).contains("send Leave", "send CloseSession");
  }

  @Test
  void closesSoonAfterTheLastCallbackIfNoCoordinatorResponds() {
    script.activate(30);
    script.core.close(script.now());
    script.advance(1_000);
    script.onPassiveReturns(30);
    script.advance(1_999);
    assertThat(script.takeEffects()).doesNotContain("closed");
    script.advance(1);
    assertThat(script.takeEffects()).contains("closed");
  }

  @Test
  void aHangingCallbackDelaysCloseByAtMostTheCloseTimeout() {
    script.activate(30);
    script.core.close(script.now());
    script.advance(9_999);
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("close timed out"));
    script.advance(1);
    assertThat(script.takeEffects()).contains("close timed out on slot 0 of group g");
  }
}
