package io.baton.run;

import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveMember;
import io.baton.agent.ForcedStopException;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaOperations.Kind;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the optional parts of the recipe contract, and services that Baton does not control. */
@Tag(Tier.SLOW)
final class RecipeOperationsTest extends ScriptedRecipeTest {
  private static final String FOREIGN_PRIMARY =
      "[ $BATON_SERVICE = running ] || [ ! -e foreign ] || exec echo role=primary";

  @Test
  void aReplicaReportsItsConditionDetachesAndIsClonedAgain() throws Exception {
    write("position", "data=x\noffset=9\napplied=7\nreplay-problem=p\nwarning=w\nrestart-reason=r");
    startReplica();
    ReplicaCondition condition = service.probeCondition();
    assertThat(condition.applied()).hasValue(7);
    assertThat(condition.replayProblem() + condition.warning() + condition.restartReason())
        .isEqualTo("pwr");
    assertThat(service.replicaOperations().supported()).containsExactlyInAnyOrder(Kind.values());

    service.replicaOperations().detach();
    service.replicaOperations().reclone(new ActiveMember(0, 9, "b", "[::1]:2", Map.of(), true));

    assertThat(actions())
        .startsWith("detach running", "stop-signal", "follow stopped reclone")
        .endsWith("follow running");
    assertThat(service.probe().dataId()).isEqualTo("copy");
  }

  @Test
  void aRestartKeepsTheRoleAndTheStandbys() throws Exception {
    startReplica();
    service.replicaOperations().restart();
    assertThat(actions()).containsExactly("stop-signal", "start stopped restart=replica");
    service.setStandbys(Set.of("b"), Set.of("b"));
    command.promote();

    service.replicaOperations().restart();

    assertThat(actions())
        .endsWith(
            "demote running b",
            "stop-signal",
            "start stopped b restart=primary",
            "standbys running b",
            "promote running b");
    assertThat(service.probe().role()).isEqualTo(ServiceRole.PRIMARY);
    assertThat(command.metrics.failures).hasValue(0);
  }

  @Test
  void aPrimaryThatLosesItsLeaseDuringARestartIsNotPromoted() throws Exception {
    startPrimary();
    write("on-start", ":>starting; until [ -e proceed ]; do sleep 0.01; done");
    FutureTask<Void> restart =
        new FutureTask<>(() -> {
          service.replicaOperations().restart();
          return null;
        });
    new Thread(restart).start();
    scripts.awaitFile("starting");

    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);

    write("proceed", "");
    assertThatThrownBy(restart::get).hasMessageContaining("interrupted");
    awaitRole(ServiceRole.REPLICA);
    assertThat(actions()).noneMatch(action -> action.startsWith("promote"));
  }

  @Test
  void aServiceThatAnotherProgramHasRestartedIsReplacedUnderTheSameLease() throws Exception {
    startPrimary();
    write("on-probe", FOREIGN_PRIMARY);
    write("on-demote", "rm foreign");
    write("foreign", "");

    process("pid").destroy();

    until(() -> actions().contains("promote running"));
    assertThat(actions()).startsWith("demote stopped", "start stopped");
    assertThat(command.failures).isEmpty();
  }

  @Test
  void aForeignPrimaryIsStoppedBeforeTheLeaseIsReleased() throws Exception {
    startPrimary();
    write("on-start", "exit 1");
    process("pid").destroy();
    until(() -> !command.failures.isEmpty());
    write("on-probe", FOREIGN_PRIMARY);
    write("on-demote", "rm foreign");
    write("foreign", "");

    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);

    assertThat(scripts.file("foreign")).doesNotExist();
  }

  @Test
  void aForeignPrimaryIsAlsoStoppedAfterAKill() throws Exception {
    startPrimary();
    write("on-probe", FOREIGN_PRIMARY);
    write("on-demote", "rm foreign");
    write("foreign", "");
    command.leaseRemaining = Duration.ZERO;

    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);

    assertThat(scripts.file("foreign")).doesNotExist();
  }

  @Test
  void aBusyPrimaryStaysReadyAndOneThatFailsItsProbesPromptlyIsDemotedGracefully()
      throws Exception {
    startPrimary();
    write("on-probe", "exec printf 'role=busy\\ndetail=too many clients'");
    ReplicaCondition busy = service.probeCondition();
    assertThat(busy.status()).isEqualTo(ReplicaStatus.primary("original", 100, Map.of()));
    assertThat(busy.warning()).endsWith("too many clients");

    write("on-probe", "[ ! -e primary ] || exit 1");
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(service::probe).hasMessageContaining("status 1");
    }
    command.demote();

    assertThat(actions()).containsExactly("demote running");
  }
}
