package io.baton.run;

import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.SLOW)
final class RecipeModeTest extends ScriptedRecipeTest {
  @Test
  void aCrashedPrimaryIsUnavailableUntilItIsPromotedWithTheLatestStandbys() throws Exception {
    startPrimary();
    write("on-start", ":>starting; until [ -e proceed ]; do sleep 0.01; done");
    write("on-promote", ":>promoting; until [ -e finish ]; do sleep 0.01; done");

    // The service exits with status 0, which must not end the supervisor.
    process("pid").destroy();
    scripts.awaitFile("starting");
    service.setStandbys(Set.of("b", "c", "d"), Set.of("c", "b"));
    write("proceed", "");
    scripts.awaitFile("promoting");
    assertThat(service.probe()).isEqualTo(ReplicaStatus.unavailable("restarting after a crash"));
    write("finish", "");

    awaitRole(ServiceRole.PRIMARY);
    assertThat(actions())
        .containsExactly("start stopped", "standbys running b c", "promote running b c");
    assertThat(scripts.lines("primary")).containsExactly("7");
  }

  @ParameterizedTest
  @CsvSource({"other, 100, data ID has changed", "original, 99, went back from 100 to 99"})
  void aCrashedPrimaryThatHasLostWritesFailsOver(String data, int offset, String reason)
      throws Exception {
    startPrimary();
    write("position", "data=" + data + "\noffset=" + offset);

    process("pid").destroyForcibly();

    until(() -> !command.failures.isEmpty() || actions().size() > 1);
    assertThat(actions()).containsExactly("start stopped");
    assertThat(command.failures.get(0)).contains(reason);
    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);
    assertThat(service.probe().role()).isEqualTo(ServiceRole.REPLICA);
  }

  @Test
  void aReplicaThatHasLostItsDataSinceTheLastProbeIsNotPromoted() throws Exception {
    startReplica();
    write("position", "data=other\noffset=100");
    process("pid").destroyForcibly();
    until(() -> command.metrics.starts.get() == 2);

    assertThatThrownBy(command::promote).hasMessageContaining("data ID has changed");
  }

  @ParameterizedTest
  @CsvSource({"SWITCHOVER", "CLOSING"})
  void aServiceThatStopsAtItsDemotionReportsItsFinalOffset(Cause cause) throws Exception {
    startPrimary();
    write("on-demote", "sed -i s/100/120/ position; kill $(cat pid); rm pid");

    command.listener.onPassive(cause);

    assertThat(service.probe()).isEqualTo(ReplicaStatus.stopped("original", 120));
    if (cause == Cause.SWITCHOVER) {
      awaitRole(ServiceRole.REPLICA);
    }
    assertThat(command.metrics.failures).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({"exit 0, neither became a replica", "echo reason=busy; exit 1, demote failed: busy"})
  void aServiceThatStaysPrimaryIsKilled(String script, String reason) throws Exception {
    startPrimary();
    ProcessHandle primary = process("pid");
    write("on-demote", script);

    assertThatThrownBy(command::demote).hasMessageContaining(reason);

    assertThat(primary.isAlive()).isFalse();
    awaitRole(ServiceRole.REPLICA);
  }

  @Test
  void aLostLeaseKillsTheServiceWhichRestartsAsAReplica() throws Exception {
    startPrimary();
    command.leaseRemaining = Duration.ZERO;

    assertThatThrownBy(command::demote).hasMessageContaining("the lease was lost");

    awaitRole(ServiceRole.REPLICA);
    assertThat(actions()).containsExactly("start stopped");
  }

  @Test
  void aFailedPromotionKillsTheService() throws Exception {
    startReplica();
    write("on-promote", ":>primary; exit 3");

    assertThatThrownBy(command::promote).hasMessageContaining("promote exited with status 3");

    assertThat(command.workload.isCommandRunning()).isFalse();
  }

  @Test
  void aPrimaryThatDoesNotRecoverIsKilledWithoutADemotion() throws Exception {
    start(Duration.ZERO);
    awaitRole(ServiceRole.REPLICA);
    command.promote();
    write("on-probe", "exec echo role=stopped");

    for (int i = 0; i < 3; i++) {
      assertThat(service.probe().role()).isEqualTo(ServiceRole.STOPPED);
    }

    assertThat(service.recoveryTimeout()).isZero();
    assertThatThrownBy(command::demote).hasMessageContaining("probes kept failing");
  }
}
