package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.postgres.decision.SlotPlan.Memory;
import io.baton.run.postgres.decision.SlotPlan.Slot;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a standby whose WAL begins at offset 100, and one slot named "s". */
final class SlotPlanTest {
  private static final Set<String> S = Set.of("s");
  private static final Memory UNKNOWN = new Memory(Set.of(), Set.of());
  private static final Memory SHARED = new Memory(S, Set.of());
  private static final Memory FORMER_PRIMARY = new Memory(Set.of(), S);
  private static final Slot OLD = new Slot("s", 200, false, false);
  private static final Slot NEW = new Slot("s", 300, true, false);

  private static SlotPlan plan(Memory known, Slot local, Slot primary, Set<String> sharedThere) {
    return SlotPlan.of(
        known,
        local == null ? Map.of() : Map.of("s", local),
        primary == null ? Map.of() : Map.of("s", primary),
        sharedThere,
        100);
  }

  @Test
  void aNewSlotIsCopiedAndItsCopyIsDroppedWithIt() {
    SlotPlan first = plan(UNKNOWN, null, NEW, Set.of());
    assertThat(first.advanceHere()).containsExactly(NEW);
    assertThat(first.warning()).isEmpty();

    assertThat(plan(first.memory(), OLD, null, Set.of()).drop()).containsExactly("s");
  }

  @Test
  void aSlotThatWasCreatedOnEachNodeIsLeftAlone() {
    for (Memory known : new Memory[] {UNKNOWN, FORMER_PRIMARY}) {
      SlotPlan plan = plan(known, OLD, NEW, Set.of());
      assertThat(plan.advanceHere()).isEmpty();
      assertThat(plan.drop()).isEmpty();
      assertThat(plan.memory()).isEqualTo(UNKNOWN);
    }
  }

  @Test
  void aFormerPrimarysSlotFollowsItsCopy() {
    assertThat(plan(FORMER_PRIMARY, OLD, NEW, S).memory()).isEqualTo(SHARED);
  }

  @Test
  void aSlotThatTheSuccessorLacksIsKeptWithAWarning() {
    SlotPlan plan = plan(new Memory(S, S), OLD, null, Set.of());

    assertThat(plan.drop()).isEmpty();
    assertThat(plan.warning()).contains("the slot s has stayed");
    assertThat(plan(plan.memory(), OLD, null, Set.of())).isEqualTo(plan);
  }

  @Test
  void thePrimarysSlotFollowsAConsumerThatUsesTheStandby() {
    SlotPlan plan = plan(SHARED, NEW, OLD, S);

    assertThat(plan.advanceThere()).containsExactly(NEW);
    assertThat(plan.advanceHere()).isEmpty();
  }

  @Test
  void aCopyThatIsLostOrBlocksVacuumIsCreatedAgain() {
    for (Slot copy : new Slot[] {new Slot("s", 0, false, false), new Slot("s", 200, false, true)}) {
      SlotPlan plan = plan(SHARED, copy, NEW, S);
      assertThat(plan.drop()).containsExactly("s");
      assertThat(plan.advanceHere()).containsExactly(NEW);
    }
  }

  @Test
  void aConsumerThatIsBehindTheStandbysWalIsAWarning() {
    assertThat(plan(SHARED, OLD, new Slot("s", 99, false, false), S).warning())
        .contains("would not survive a promotion");
  }
}
