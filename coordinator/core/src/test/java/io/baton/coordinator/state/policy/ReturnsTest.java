package io.baton.coordinator.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.policy.ObedientGroup.Start;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The role returns to the former holder if a planned move fails. {@link MoveReturns} decides that
 * without replication and {@code SuccessionRules} with it. Both are frozen, so they cannot be
 * merged, and these scenarios keep them in agreement.
 */
final class ReturnsTest {
  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest(name = "[{0}]")
  @ValueSource(strings = {"", "set.REPLICATION=2"})
  private @interface WithAndWithoutReplication {}

  private static ObedientGroup pair(String spec, Start standby) {
    return new ObedientGroup(spec).join("a", Start.WORKS).join("b", standby);
  }

  @WithAndWithoutReplication
  void theRoleReturnsIfTheOnlySuccessorFails(String spec) {
    for (String move : List.of("switchover g", "switchover g to=b", "drain g a")) {
      ObedientGroup group = pair(spec, Start.THROWS);
      group.run(move);
      assertThat(group.grants).as(move).containsExactly("a", "b", "a");
      assertThat(group.working()).containsExactly("a");
    }
  }

  @WithAndWithoutReplication
  void theOtherCandidatesAreTriedFirst(String spec) {
    ObedientGroup group = pair(spec + " priority.b=5", Start.THROWS).join("c", Start.WORKS);
    group.run("drain g a");
    assertThat(group.grants).containsExactly("a", "b", "c");
  }

  @WithAndWithoutReplication
  void theRoleReturnsOnceEachSuccessorHasFailed(String spec) {
    for (String policy : List.of("", " failover=MANUAL", " flap-budget=1")) {
      ObedientGroup group = pair(spec + policy, Start.THROWS).join("c", Start.THROWS);
      group.run("drain g a");
      assertThat(group.grants).as(policy).containsExactly("a", "b", "c", "a");
    }
  }

  @WithAndWithoutReplication
  void aPauseDoesNotPreventTheReturn(String spec) {
    ObedientGroup group = pair(spec, Start.THROWS);
    group.run("pause g");
    group.run("switchover g");
    assertThat(group.grants).containsExactly("a", "b", "a");
  }

  @WithAndWithoutReplication
  void theRoleReturnsIfTheSuccessorIsGoneWhenTheHolderHasStopped(String spec) {
    ObedientGroup group = pair(spec, Start.WORKS);
    group.play("drain g a");
    group.play("crash b");
    group.stop("a");
    assertThat(group.grants).containsExactly("a", "a");
  }

  @WithAndWithoutReplication
  void theRoleReturnsAfterAnAbort(String spec) {
    ObedientGroup group = pair(spec, Start.WORKS);
    group.play("switchover g");
    group.play("abort-handover g");
    group.stop("a");
    assertThat(group.grants).containsExactly("a", "a");
  }

  @WithAndWithoutReplication
  void aDrainedHolderKeepsTheReturnedRoleUntilTheDrainIsRepeated(String spec) {
    ObedientGroup group = pair(spec, Start.THROWS);
    group.run("drain g a");
    group.join("c", Start.WORKS);
    assertThat(group.working()).containsExactly("a");
    group.run("drain g a");
    assertThat(group.working()).containsExactly("c");
  }

  @WithAndWithoutReplication
  void theRoleDoesNotReturnAfterTheSuccessorHasWorked(String spec) {
    ObedientGroup group = pair(spec, Start.WORKS);
    group.run("drain g a");
    group.prove("b");
    group.run("crash b");
    assertThat(group.grants).containsExactly("a", "b");
    assertThat(group.working()).isEmpty();
  }
}
