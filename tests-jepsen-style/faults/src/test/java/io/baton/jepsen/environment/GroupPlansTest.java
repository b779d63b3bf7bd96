package io.baton.jepsen.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Preference;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class GroupPlansTest {
  private static final List<Mode> ALL_MODES =
      List.of(
          Mode.MODE_ACTIVE_PASSIVE, Mode.MODE_N_ACTIVE, Mode.MODE_SHARDED, Mode.MODE_ALL_ACTIVE);

  @Test
  void theSameSeedGeneratesTheSameGroups() {
    assertThat(draw(ALL_MODES, 7)).isEqualTo(draw(ALL_MODES, 7)).isNotEqualTo(draw(ALL_MODES, 8));
  }

  @Test
  void everyModeHasAGroupAndOneHasTwo() {
    List<GroupPlan> plans = draw(ALL_MODES, 7);

    assertThat(plans)
        .extracting(GroupPlan::mode)
        .containsExactly(
            ALL_MODES.get(0),
            ALL_MODES.get(1),
            ALL_MODES.get(2),
            ALL_MODES.get(3),
            ALL_MODES.get(0));
    assertThat(plans).extracting(GroupPlan::name).containsExactly("g1", "g2", "g3", "g4", "g5");
    assertThat(
            plans.stream()
                .flatMap(plan -> plan.members().stream())
                .map(GroupPlan.MemberPlan::member))
        .doesNotHaveDuplicates();
  }

  @Test
  void threeOfTheFourGroupsThatFailOverNeedNoOperator() {
    for (int seed = 0; seed < 50; seed++) {
      List<GroupPlan> withFailover =
          draw(ALL_MODES, seed).stream().filter(t -> t.mode() != Mode.MODE_ALL_ACTIVE).toList();

      assertThat(withFailover).hasSize(4).filteredOn(GroupPlan::failsOverAutomatically).hasSize(3);
      assertThat(withFailover).anyMatch(plan -> plan.hasPositions() && !plan.isSharded());
    }
  }

  @Test
  void ofTwoGroupsOneNeverWaitsForAnOperator() {
    for (Mode mode : ALL_MODES) {
      Set<Boolean> waits = new HashSet<>();
      for (int seed = 0; seed < 50; seed++) {
        List<GroupPlan> plans = draw(List.of(mode), seed);
        assertThat(plans).anyMatch(plan -> !plan.mayWaitForOperator());
        plans.forEach(plan -> waits.add(plan.mayWaitForOperator()));
      }
      assertThat(waits).hasSize(2);
    }
  }

  @Test
  void aNewPreferenceKeepsTheMaxLag() {
    for (GroupPlan plan : draw(ALL_MODES, 7)) {
      Preference next = GroupPlans.preference(plan, new SplittableRandom(1));

      assertThat(next.hasMaxLag()).isEqualTo(plan.hasPositions());
      assertThat(next.getMaxLag()).isEqualTo(plan.spec().getPreference().getMaxLag());
    }
  }

  @Test
  void aSingleModeGetsTwoGroupsAndOneIsBelowTheSafeTtl() {
    for (Mode mode : ALL_MODES) {
      assertThat(draw(List.of(mode), 7))
          .extracting(plan -> plan.spec().getTtlMillis())
          .containsExactlyInAnyOrder(3_000L, 5_000L);
    }
  }

  @Test
  void anNActiveGroupHasASpareMember() {
    GroupPlan plan =
        GroupPlans.generate(List.of(Mode.MODE_N_ACTIVE), 2, new SplittableRandom(1)).get(0);

    assertThat(plan.members()).hasSize(3);
    assertThat(plan.spec().getSlots()).isEqualTo(2);
  }

  /** A setting that has the same value for every seed would leave its other values untested. */
  @Test
  void policiesVaryAcrossSeeds() {
    Set<Object> drawn = new HashSet<>();
    for (int seed = 0; seed < 30; seed++) {
      for (GroupPlan plan : draw(ALL_MODES, seed)) {
        GroupSpec spec = plan.spec();
        drawn.add(spec.getFailover().getFailback());
        drawn.add(spec.getFailover().getOnCoordinatorLoss());
        drawn.add(spec.getFailover().getKind());
        drawn.add("lag " + spec.getPreference().hasMaxLag());
        drawn.add("budget " + spec.getFailover().getFlapBudget());
        drawn.add("delay " + spec.getFailover().getLockDelayMillis());
        drawn.add("zones " + spec.getPreference().getZonesList());
      }
    }
    assertThat(drawn).hasSize(2 + 3 + 3 + 2 + 3 + 2 + 3);
  }

  private static List<GroupPlan> draw(List<Mode> modes, long seed) {
    return GroupPlans.generate(modes, 3, new SplittableRandom(seed));
  }
}
