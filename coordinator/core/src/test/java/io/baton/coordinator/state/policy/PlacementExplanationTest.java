package io.baton.coordinator.state.policy;

import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ScenarioWords;
import io.baton.coordinator.state.SpecWords;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the explanation of a slot, which predicts the member that would get the slot if it were
 * free now.
 */
final class PlacementExplanationTest {
  private final StateFixture cluster = new StateFixture();

  // ------------------------------------------------------------------ sharded groups

  @Test
  void aShardWouldGoToAMemberBelowItsShareRegardlessOfPriority() {
    createBalancedGroup(5);

    PlacementExplanation explanation = explain(1);

    assertThat(explanation.holder()).isEqualTo("b");
    assertThat(explanation.chosen()).isEqualTo("b");
    assertThat(explanation.candidates())
        .containsExactly(
            candidate("b", FailoverRule.SHARE), candidate("a", FailoverRule.NOT_FIRST));
  }

  @Test
  void aFreedShardGoesToThePredictedMember() {
    createBalancedGroup(5);
    for (int slot = 0; slot < 5; slot++) {
      assertPredictionHolds(explain(slot));
    }
  }

  @Test
  void aShardOfAMemberAboveItsShareWouldGoToAnotherMember() {
    createUnbalancedGroup();

    PlacementExplanation explanation = explain(0);

    assertThat(explanation.holder()).isEqualTo("a");
    assertThat(explanation.candidates())
        .containsExactly(
            candidate("b", FailoverRule.SHARE), candidate("a", FailoverRule.NOT_FIRST));
    assertPredictionHolds(explanation);
  }

  /** Makes the holder give up the slot, and asserts that the predicted member gets it. */
  private void assertPredictionHolds(PlacementExplanation predicted) {
    Lease lease = cluster.lease("orders", predicted.slot());
    if (!lease.isRevoked()) {
      cluster.accept(StateFixture.lapsed(lease, ChangeCause.RESIGNED));
    }
    cluster.accept(StateFixture.stopped(lease));

    HistoryEvent grant = cluster.event(LEASE_GRANTED);
    assertThat(grant.slot()).isEqualTo(predicted.slot());
    assertThat(grant.member()).as("slot %d", predicted.slot()).isEqualTo(predicted.chosen());
    cluster.accept(StateFixture.started(cluster.lease("orders", predicted.slot())));
  }

  @Test
  void aMovingShardGoesToItsTargetOnlyIfThatIsStillBelowItsShare() {
    createBalancedGroup(9);
    cluster.member("c");
    Lease trial = moving().get(0);
    cluster.accept(StateFixture.stopped(trial));
    cluster.accept(StateFixture.started(cluster.lease("orders", trial.slot())));
    List<Lease> moving = moving();
    assertThat(moving).hasSize(2);
    cluster.member("d");

    PlacementExplanation first = explain(moving.get(0).slot());
    assertThat(first.candidates())
        .containsExactly(
            candidate("c", FailoverRule.TARGET),
            candidate("a", FailoverRule.NOT_FIRST),
            candidate("b", FailoverRule.NOT_FIRST),
            candidate("d", FailoverRule.NOT_FIRST));
    assertPredictionHolds(first);
    PlacementExplanation second = explain(moving.get(1).slot());
    assertThat(second.candidates()).startsWith(candidate("d", FailoverRule.SHARE));
    assertPredictionHolds(second);
  }

  private List<Lease> moving() {
    return cluster.group("orders").slots().values().stream()
        .map(slot -> cluster.lease("orders", slot.index()))
        .filter(Lease::isRevoked)
        .toList();
  }

  @Test
  void anExcludedMemberIsListedWithTheRuleThatExcludesIt() {
    createBalancedGroup(5);
    cluster.accept(new OperatorCommand.DrainMember("orders", "b", true, 0));

    assertThat(explain(0).candidates())
        .containsExactly(candidate("a", FailoverRule.SHARE), candidate("b", FailoverRule.DRAINED));
  }

  @Test
  void noMemberIsChosenForABlockedShard() {
    createBalancedGroup(5);
    cluster.accept(new OperatorCommand.Pause("orders", 0));

    PlacementExplanation explanation = explain(1);

    assertThat(explanation.chosen()).isEmpty();
    assertThat(explanation.heldBack()).isEqualTo(FailoverRule.PAUSED);
  }

  /**
   * Creates a sharded group in which member a, with priority 10, holds the even slots, and b holds
   * the odd ones.
   */
  private void createBalancedGroup(int slots) {
    create("mode=sharded set.GATHER=0 priority.a=10 slots=" + slots);
    cluster.accept(new OperatorCommand.Pause("orders", 0));
    cluster.member("a");
    cluster.member("b");
    cluster.accept(new OperatorCommand.Resume("orders"));
    for (int slot = 0; slot < slots; slot++) {
      assertThat(cluster.lease("orders", slot).member()).isEqualTo(slot % 2 == 0 ? "a" : "b");
      cluster.accept(StateFixture.started(cluster.lease("orders", slot)));
    }
  }

  /**
   * Creates a sharded group in which member a holds all slots. Member b has rejoined after a
   * failure, but the cool-down prevents rebalancing.
   */
  private void createUnbalancedGroup() {
    createBalancedGroup(5);
    cluster.accept(cluster.expiry(cluster.lease("orders", 1).session(), "orders"));
    cluster.accept(StateFixture.started(cluster.lease("orders", 1)));
    cluster.accept(StateFixture.started(cluster.lease("orders", 3)));
    cluster.member("orders", "b", "b-2", "");
    assertThat(moving()).isEmpty();
  }

  // ------------------------------------------------------------------ all-active groups

  @Test
  void anAllActiveGroupExplainsItsNextSlotIfSlotZeroIsNotHeld() {
    create("mode=all-active slots=0");
    assertThat(explain(0).slot()).isZero();
    assertThat(explain(0).candidates()).isEmpty();
    long a = cluster.member("a");
    cluster.member("b");
    assertThat(explain(0).holder()).isEqualTo("a");

    cluster.accept(cluster.expiry(a, "orders"));

    PlacementExplanation explanation = explain(0);
    assertThat(explanation.slot()).isZero();
    assertThat(explanation.holder()).isEmpty();
    assertThat(explanation.chosen()).isEmpty();
    assertThat(explanation.candidates())
        .containsExactly(candidate("b", FailoverRule.HOLDS_A_LEASE));
  }

  @Test
  void aSlotInLockDelayIsNotTheNextOne() {
    create("mode=all-active slots=0 lock-delay=3000");
    long a = cluster.member("a");
    cluster.member("b");

    cluster.accept(cluster.expiry(a, "orders"));

    assertThat(explain(0).slot()).isEqualTo(2);
  }

  @Test
  void anUnknownSlotHasNoExplanation() {
    create("mode=all-active slots=0");
    cluster.create("mail");

    assertThat(PlacementExplanation.of(cluster.state(), "orders", 1)).isEmpty();
    assertThat(PlacementExplanation.of(cluster.state(), "mail", 1)).isEmpty();
    assertThat(PlacementExplanation.of(cluster.state(), "nope", 0)).isEmpty();
  }

  // ------------------------------------------------------------------ helpers

  private void create(String spec) {
    ScenarioWords words = new ScenarioWords("create orders " + spec);
    cluster.create("orders", SpecWords.spec(words, GroupSpec.DEFAULT));
  }

  private PlacementExplanation explain(int slot) {
    return PlacementExplanation.of(cluster.state(), "orders", slot).orElseThrow();
  }

  private static Candidate candidate(String member, FailoverRule rule) {
    return new Candidate(member, rule, 0);
  }
}
