package io.baton.agent.internal.protocol.lock;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.requested;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage.Lapse;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests releases that the member starts itself by resigning, failing or closing. The TTL is 10 s,
 * and the demote deadline is 60 s.
 */
class OwnReleaseTest {
  private static final long DEMOTE = 60_000;
  private static final long CLOSE_TIMEOUT = DEMOTE + 5_000;
  private static final SlotEpoch GRANT = new SlotEpoch(0, 30);

  private final CoreScript script = CoreScript.releasing(false);
  private LeaseLifecycle lease;

  @BeforeEach
  void active() {
    script.demoteMillis = DEMOTE;
    lease = script.joined().activate(30);
    script.takeEffects();
  }

  private void resign() {
    script.core.resign(script.now(), GROUP, false, "done");
  }

  @Test
  void aResignationIsReportedAsReleasingAndIsRenewed() {
    resign();
    script.advanceRenewing(DEMOTE - 1);

    Lapse releasing = new Lapse(0, 30, Cause.RESIGNED, "done");
    assertThat(script.lastReport().releases().releasing()).containsExactly(releasing);
    assertThat(script.takeEffects())
        .contains("onPassive 30 RESIGNED")
        .doesNotContain("interrupt 30");
    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.lastReport().releases().releasing()).containsExactly(releasing);
    assertThat(script.sent(OutboundMessage.Report.class))
        .allMatch(report -> report.lapsed().isEmpty());
  }

  @Test
  void aMemberThatResignedIsNotACandidateWhenItsLongStopEnds() {
    resign();
    script.advanceRenewing(20_000);

    script.onPassiveReturns(30);

    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.SYNCING);
  }

  @Test
  void aResignationIsInterruptedAtTheDemoteDeadline() {
    resign();
    script.advanceRenewing(DEMOTE);

    assertThat(script.takeEffects()).containsOnlyOnce("interrupt 30");
    assertThat(script.lastReport().lapsed()).isEmpty();
    script.advanceRenewing(script.ttlMillis);
    assertThat(script.takeEffects()).contains("emergency 30");
  }

  @Test
  void anAbortDoesNotUndoAResignation() {
    script.tasks.add(30L);
    script.receive(script.assignment(requested(30)));
    resign();

    script.receive(script.assignment(hold(30)));

    assertThat(lease.isReleaseRequested()).isTrue();
  }

  @Test
  void aFailureEndsTheLeaseAtOnceEvenIfTasksAreRunning() {
    script.tasks.add(30L);

    script.core.fail(script.now(), GROUP, "exit code 137");

    assertThat(script.isValid(lease)).isFalse();
    assertThat(script.takeEffects()).contains("onPassive 30 FAILED");
    assertThat(script.lastReport().lapsed())
        .containsExactly(new Lapse(0, 30, Cause.FAILED, "exit code 137"));
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);
  }

  @Test
  void workThatWasKilledAtTheDeadlineIsReportedAsALapseOfAHealthyMember() {
    script.core.lapse(script.now(), GROUP, "killed");

    assertThat(script.isValid(lease)).isFalse();
    assertThat(script.lastReport().lapsed())
        .containsExactly(new Lapse(0, 30, Cause.DEADLINE, "killed"));
    assertThat(script.lastReport().readiness()).isNotEqualTo(Readiness.UNHEALTHY);
  }

  @Test
  void aQuickCloseIsOneReport() {
    script.core.close(script.now());
    script.onPassiveReturns(30);

    assertThat(script.takeEffects())
        .containsExactly("onPassive 30 CLOSING", "send Report", "send Leave", "send CloseSession");
    assertThat(script.lastReport().releases().releasing())
        .extracting(Lapse::cause)
        .containsExactly(Cause.CLOSING);
    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
  }

  @Test
  void closeKeepsATasksLeaseValidAndInterruptsOnlyShortlyBeforeItsTimeout() {
    script.tasks.add(30L);
    script.core.close(script.now());

    script.advanceRenewing(CLOSE_TIMEOUT - 3_001);
    assertThat(script.isValid(lease)).isTrue();
    assertThat(script.takeEffects()).allMatch(line -> line.startsWith("send"));
    script.advanceRenewing(1);
    assertThat(script.isValid(lease)).isFalse();
    script.advanceRenewing(999);
    assertThat(script.takeEffects())
        .contains("onPassive 30 CLOSING")
        .doesNotContain("interrupt tasks 30");
    script.advanceRenewing(1);
    assertThat(script.takeEffects()).contains("interrupt tasks 30");

    script.onPassiveReturns(30);
    assertThat(script.lastReport().releases().forced()).hasSize(1);
    assertThat(script.takeEffects()).contains("send CloseSession");
  }

  @Test
  void theDefaultCloseTimeoutIsAtLeast15SecondsAndOverridesAShorterDemoteDeadline() {
    script.demoteMillis = 1_000;
    script.receive(script.assignment(hold(30)));
    resign();

    script.core.close(script.now());
    script.advanceRenewing(12_999);

    assertThat(script.core.closeTimeoutNanos()).isEqualTo(15 * NanoTimes.SECOND);
    assertThat(script.takeEffects()).doesNotContain("interrupt 30");
  }

  @Test
  void aClosingAgentStartsNoNewGrant() {
    script.core.close(script.now());

    script.receive(script.assignment(hold(30), hold(1, 31)));
    script.onPassiveReturns(30);

    assertThat(script.takeEffects()).doesNotContain("onActive 31");
  }

  @Test
  void aCloseThatTimesOutKeepsRenewingUntilTheWorkHasEnded() {
    LockClaim lock =
        script.core.claim(
            script.now(), GROUP, new LockClaim.Terms("job", 1, Long.MAX_VALUE, 0, false), () -> {});
    script.receive(
        new InboundMessage.ClaimState(SESSION, GROUP, lock.number(), true, 500, null, null, null));
    script.core.close(script.now());

    script.advanceRenewing(CLOSE_TIMEOUT + 10 * script.ttlMillis);
    assertThat(lock.isValidAt(script.now().nanos())).isTrue();
    assertThat(script.takeEffects())
        .containsOnlyOnce("close timed out on slot 0 of group g, lock job of group g")
        .doesNotContain("send Release", "send Leave", "send CloseSession", "closed");

    script.onPassiveReturns(30);
    script.core.release(script.now(), GROUP, lock);
    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.takeEffects()).contains("send Release", "send CloseSession");
  }
}
