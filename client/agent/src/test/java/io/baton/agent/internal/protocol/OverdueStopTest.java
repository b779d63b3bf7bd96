package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.forced;
import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.requested;
import static io.baton.agent.internal.protocol.CoreScript.stop;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Attempt;
import io.baton.agent.internal.protocol.InboundMessage.Overdue;
import io.baton.agent.internal.protocol.OutboundMessage.ForcedStop;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import org.junit.jupiter.api.Test;

/** Tests stops that fail, or outlast the demote deadline. The TTL is 10 s. */
class OverdueStopTest {
  private static final long SIX_TTLS = 60_000;
  private static final SlotEpoch GRANT = new SlotEpoch(0, 30);
  private static final String ON_PASSIVE = "onPassive 30 SWITCHOVER";

  private final CoreScript script = CoreScript.releasing(false).joined();
  private final LeaseLifecycle lease = script.activate(30);

  private static AssignedLease overdue(Overdue order) {
    return new AssignedLease(0, 30, null, Cause.SWITCHOVER, Attempt.FIRST, order);
  }

  private void receive(AssignedLease order) {
    script.takeEffects();
    script.receive(script.assignment(order));
  }

  private void onPassiveThrows() {
    script.takeEffects();
    script.core.onCallbackReturned(script.now(), GROUP, 0, 30, CallbackType.ON_PASSIVE, "boom");
  }

  private void assertTheSuccessorWaits() {
    assertThat(lease.isRenewed()).isTrue();
    assertThat(script.lastReport().stopped()).isEmpty();
    assertThat(script.lastReport().lapsed()).isEmpty();
  }

  @Test
  void anOverdueOnPassiveIsInterruptedAndRenewedUntilItReturns() {
    receive(requested(30));

    receive(overdue(Overdue.STOP));
    assertThat(script.takeEffects()).containsOnlyOnce("interrupt 30");
    script.advanceRenewing(SIX_TTLS);

    assertThat(script.takeEffects()).containsOnlyOnce("emergency 30", "halt 30");
    assertTheSuccessorWaits();
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
    assertThat(script.lastReport().health().conditions())
        .anyMatch(each -> each.is(Source.STOP, Kind.HUNG));
    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
    assertThat(script.lastReport().releases().forced()).hasSize(1);
    assertThat(script.lastReport().health().reason()).isEmpty();
  }

  @Test
  void overdueTasksLoseTheirLeaseAndAreInterruptedAfterTheGracePeriod() {
    script.tasks.add(30L);
    receive(requested(30));

    receive(overdue(Overdue.STOP));

    assertThat(script.isValid(lease)).isFalse();
    script.advanceRenewing(900);
    assertThat(script.takeEffects()).doesNotContain("interrupt tasks 30", "interrupt 30");
    script.advanceRenewing(100);
    assertThat(script.takeEffects()).contains("interrupt tasks 30").doesNotContain("interrupt 30");
    script.advanceRenewing(SIX_TTLS);
    assertTheSuccessorWaits();
  }

  @Test
  void tasksThatOutlastAnAutomaticMoveKeepTheirLease() {
    script.tasks.add(30L);
    receive(requested(30));

    receive(overdue(Overdue.INTERRUPT));
    script.advanceRenewing(SIX_TTLS);
    assertThat(script.takeEffects())
        .containsOnlyOnce("interrupt tasks 30")
        .doesNotContain("emergency 30", ON_PASSIVE);
    receive(hold(30));

    assertThat(script.isValid(lease)).isTrue();
    assertThat(lease.isReleaseRequested()).isFalse();
    assertThat(lease.forcedReason()).isNull();
  }

  @Test
  void anAutomaticMoveGoesOnIfTheInterruptEndsTheTasks() {
    script.tasks.add(30L);
    receive(overdue(Overdue.INTERRUPT));
    assertThat(script.takeEffects()).contains("interrupt tasks 30").doesNotContain(ON_PASSIVE);

    script.tasks.clear();
    script.core.onTasksReturned(script.now(), GROUP);
    script.advanceRenewing(1_000);

    assertThat(script.takeEffects()).contains(ON_PASSIVE).doesNotContain("interrupt 30");
  }

  @Test
  void anOnPassiveThatThrowsIsCalledAgainAtGrowingIntervals() {
    receive(requested(30));

    for (long delay : new long[] {100, 200, 400, 800, 1_600, 3_200, 5_000, 5_000}) {
      onPassiveThrows();
      script.advanceRenewing(delay - 1);
      assertThat(script.takeEffects()).doesNotContain(ON_PASSIVE);
      script.advance(1);
      assertThat(script.takeEffects()).contains(ON_PASSIVE);
      assertTheSuccessorWaits();
    }
    script.onPassiveReturns(30);

    assertThat(script.lastReport().releases().forced())
        .containsExactly(new ForcedStop(0, 30, "onPassive failed: boom"));
  }

  @Test
  void aClosingAgentRepeatsOnPassiveUntilShortlyBeforeItsTimeout() {
    script.core.close(script.now());

    for (long passed = 0; passed < 15_000; passed += 500) {
      onPassiveThrows();
      script.advanceRenewing(500);
      assertThat(script.takeEffects()).contains("onPassive 30 CLOSING");
    }
  }

  @Test
  void forceEndsTheRetriesWithOneLastCall() {
    receive(requested(30));
    onPassiveThrows();

    receive(forced(30));
    assertThat(script.takeEffects()).contains(ON_PASSIVE);
    onPassiveThrows();

    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
  }

  @Test
  void aFailoverDoesNotRepeatOnPassive() {
    receive(stop(30));

    onPassiveThrows();

    assertThat(script.lastReport().stopped()).containsExactly(GRANT);
  }

  @Test
  void aResignationIsInterruptedAtTheDeadlineAndWaitsToo() {
    script.core.resign(script.now(), GROUP, false, "");

    script.advanceRenewing(SIX_TTLS);

    assertThat(script.takeEffects()).contains("interrupt 30");
    assertTheSuccessorWaits();
    assertThat(script.lastReport().health().conditions())
        .anyMatch(each -> each.is(Source.STOP, Kind.HUNG));
  }

  @Test
  void theStopAfterAFailedTaskEndsAtTheDeadline() {
    script.core.resign(script.now(), GROUP, true, "boom");

    script.advanceRenewing(script.demoteMillis);

    assertThat(script.lastReport().lapsed()).hasSize(1);
  }

  @Test
  void aSlotThatHangsInItsStopIsGivenUp() {
    receive(requested(30));

    script.core.failSlot(script.now(), lease, "deadlock");

    assertThat(script.lastReport().lapsed()).hasSize(1);
  }
}
