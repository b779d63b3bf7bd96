package io.baton.coordinator.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.Rollout;
import io.baton.coordinator.state.policy.ObedientGroup.Start;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new rollout ID gets one trial, and a broken one never replaces the working members. */
final class RolloutsTest {
  private static ObedientGroup oldRelease(String spec) {
    return new ObedientGroup(spec)
        .join("a", Start.WORKS, "rollout=1")
        .join("b", Start.WORKS, "rollout=1");
  }

  @Test
  void aGoodReleaseCostsOneHandoverAndThenWinsTies() {
    ObedientGroup group =
        oldRelease("").join("x", Start.WORKS, "rollout=2").join("y", Start.WORKS, "rollout=2");
    assertThat(group.grants).containsExactly("a", "x");
    assertThat(group.rolloutOf("y")).isEqualTo(Rollout.State.PASSED);
    group.run("crash x");
    assertThat(group.working()).containsExactly("y");
  }

  @ParameterizedTest
  @EnumSource(names = "WORKS", mode = EnumSource.Mode.EXCLUDE)
  void aBrokenReleaseIsTriedOnceAndTheRoleReturnsDirectly(Start broken) {
    for (String spec : List.of("", "mode=N_ACTIVE slots=2", "mode=SHARDED slots=6")) {
      ObedientGroup group = oldRelease(spec);
      List<String> before = group.working();
      group.grants.clear();
      group.join("x", broken, "rollout=2").join("y", broken, "rollout=2");
      assertThat(group.grants).as(spec).containsExactly("x", "a");
      assertThat(group.working()).isEqualTo(before);
      assertThat(group.rolloutOf("y")).isEqualTo(Rollout.State.FAILED);
    }
  }

  @Test
  void aSuccessfulSwitchoverClearsTheFailure() {
    ObedientGroup group =
        oldRelease("").join("x", Start.THROWS, "rollout=2").join("y", Start.WORKS, "rollout=2");
    group.run("switchover g to=y");
    assertThat(group.rolloutOf("x")).isEqualTo(Rollout.State.PASSED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash x", "abort-handover g"})
  void anInterruptedTrialIsNotRepeated(String command) {
    ObedientGroup group = oldRelease("");
    group.play("open x");
    group.play("join x g x READY rollout=2");
    assertThat(group.rolloutOf("x")).isEqualTo(Rollout.State.PENDING);
    group.run(command);
    group.join("y", Start.WORKS, "rollout=2");
    assertThat(group.grants).containsOnly("a");
    assertThat(group.rolloutOf("y")).isEqualTo(Rollout.State.FAILED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause g", "update g failover=MANUAL", "drain-host h"})
  void aMemberThatCannotGetATrialDoesNotWaitForOne(String command) {
    ObedientGroup group = oldRelease("");
    group.run(command);
    group.join("x", Start.WORKS, "rollout=2 host=h");
    assertThat(group.grants).containsExactly("a");
    assertThat(group.rolloutOf("x")).isNull();
  }

  @Test
  void anIdHasNoVerdictOnceAnotherHasServedInItsPlace() {
    ObedientGroup group =
        new ObedientGroup("")
            .join("a", Start.WORKS, "rollout=1")
            .join("x", Start.THROWS, "rollout=2");
    assertThat(group.rolloutOf("a")).isEqualTo(Rollout.State.PASSED);

    group.join("y", Start.WORKS, "rollout=3").join("b", Start.WORKS, "rollout=1");

    assertThat(group.working()).containsExactly("y");
    assertThat(group.rolloutOf("b")).isNull();
    group.run("switchover g to=b");
    assertThat(group.rolloutOf("a")).isEqualTo(Rollout.State.PASSED);
  }

  @Test
  void aRollbackUnderNewMemberNamesGetsATrialHoweverManyIdsHaveServedSince() {
    ObedientGroup group = new ObedientGroup("").join("m0", Start.WORKS, "rollout=0");
    for (int i = 1; i < 20; i++) {
      group.join("m" + i, Start.WORKS, "rollout=" + i).leave("m" + (i - 1));
    }

    group.join("x", Start.THROWS, "rollout=18").join("y", Start.THROWS, "rollout=0");

    assertThat(group.grants).endsWith("m19", "x", "m19", "y", "m19");
  }

  @Test
  void theIdOfAPresentMemberIsNeverForgotten() {
    ObedientGroup group = oldRelease("").join("x", Start.THROWS, "rollout=2");
    for (int i = 3; i < 30; i++) {
      group.join("m" + i, Start.THROWS, "rollout=" + i).leave("m" + i);
    }
    assertThat(group.grants).containsOnlyOnce("x");
  }
}
