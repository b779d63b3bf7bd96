package io.baton.coordinator.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.policy.ObedientGroup.Start;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A planned move never takes a working service down. */
final class PlannedMovesTest {
  private static ObedientGroup pair(String spec, Start standby) {
    return new ObedientGroup(spec).join("a", Start.WORKS).join("b", standby);
  }

  @ParameterizedTest
  @EnumSource(names = "WORKS", mode = EnumSource.Mode.EXCLUDE)
  void aDrainedHolderGetsItsRoleBackOnceEachSuccessorHasFailed(Start broken) {
    for (String spec : List.of("", "failover=MANUAL", "flap-budget=1")) {
      ObedientGroup group = pair(spec, broken).join("c", broken);
      group.run("drain g a");
      assertThat(group.grants).as(spec).containsExactly("a", "b", "c", "a");
      assertThat(group.working()).containsExactly("a");
    }
  }

  @ParameterizedTest
  @EnumSource(names = "WORKS", mode = EnumSource.Mode.EXCLUDE)
  void aDrainEndsAtTheFirstSuccessorThatWorks(Start broken) {
    ObedientGroup group = pair("priority.b=5", broken).join("c", Start.WORKS);
    group.run("drain g a");
    assertThat(group.grants).containsExactly("a", "b", "c");
  }

  @ParameterizedTest
  @EnumSource(names = "WORKS", mode = EnumSource.Mode.EXCLUDE)
  void theSlotsOfADrainedMemberReturnInAShardedGroup(Start broken) {
    ObedientGroup group = new ObedientGroup("mode=SHARDED slots=4").join("a", Start.WORKS);
    group.run("drain g a");
    group.join("b", broken);
    assertThat(group.working()).containsExactly("a", "a", "a", "a");
  }

  @Test
  void aFailedStartKeepsPlannedMovesAwayForAWhile() {
    ObedientGroup group = pair("", Start.EXITS_SOON);
    group.run("switchover g");
    assertThat(group.run("switchover g")).contains("b cannot take over: it failed to start");
    group.run("drain g a");
    assertThat(group.grants).containsExactly("a", "b", "a");

    group.repair("b");
    group.run("over g RETRY number=" + group.sessionOf("b"));
    assertThat(group.working()).containsExactly("b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"switchover g to=b", "switchover g force=1", "crash a", "obstacle b g NONE"})
  void aMemberWithAnObstacleTakesOverOnlyByForceOrAsALastResort(String command) {
    ObedientGroup group = pair("", Start.WORKS);
    group.run("obstacle b g CANNOT_START");
    group.run("drain g a");
    assertThat(group.grants).containsExactly("a");
    group.run(command);
    assertThat(group.working()).containsExactly("b");
  }

  @Test
  void aDrainIsWithdrawnIfTheSuccessorBreaksWhileTheHolderFinishes() {
    ObedientGroup group = pair("", Start.THROWS);
    group.play("drain g a");
    group.run("obstacle b g CANNOT_START");
    assertThat(group.grants).containsExactly("a");
  }

  @Test
  void aCompletedDrainIsFinal() {
    ObedientGroup group = pair("", Start.WORKS);
    group.run("drain g a");
    group.prove("b");
    group.run("crash b");
    assertThat(group.working()).isEmpty();
  }

  @Test
  void aDrainThatNeedsNoSuccessorLeavesTheSlotFree() {
    ObedientGroup group = pair("mode=N_ACTIVE slots=2 min-active=1", Start.WORKS);
    group.run("drain g a");
    assertThat(group.working()).containsExactly("b");
  }

  @Test
  void theRoleGoesToTheMemberThatAsksForIt() {
    ObedientGroup group = pair("priority.b=5", Start.WORKS).join("c", Start.WORKS);
    group.run("obstacle b g ROLE_NOT_REQUESTED");
    group.run("obstacle a g ROLE_NOT_REQUESTED");
    assertThat(group.grants).containsExactly("a", "c");
  }

  @Test
  void aGroupInWhichNobodyAsksForTheRoleCanBeDrained() {
    ObedientGroup group = pair("", Start.WORKS);
    group.run("obstacle b g ROLE_NOT_REQUESTED");
    group.run("obstacle a g ROLE_NOT_REQUESTED");
    group.run("drain g a");
    assertThat(group.grants).containsExactly("a", "b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "m", "z"})
  void replacingFiveMembersCostsAtMostTwoHandoversWhateverTheirNames(String prefix) {
    ObedientGroup group = new ObedientGroup("");
    for (int i = 1; i <= 5; i++) {
      group.join("m" + i, Start.WORKS);
    }
    for (int i = 1; i <= 5; i++) {
      group.leave("m" + i);
      group.join(prefix + i, Start.WORKS);
    }
    assertThat(group.grants).hasSizeBetween(2, 3);
  }
}
