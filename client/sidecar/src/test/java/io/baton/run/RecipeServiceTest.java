package io.baton.run;

import static io.baton.run.guard.ScriptDirectory.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveMember;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class RecipeServiceTest extends ScriptedRecipeTest {
  private static final ActiveMember PRIMARY =
      new ActiveMember(0, 9, "b", "[::1]:2", Map.of(), true);

  @Test
  void aDivergedReplicaIsStoppedForItsRepair() throws Exception {
    startReplica();
    write("diverged", "");
    write("on-follow", "env >variables");

    service.follow(PRIMARY);

    assertThat(actions())
        .startsWith("follow running", "stop-signal", "follow stopped")
        .contains("start stopped")
        .endsWith("follow running");
    assertThat(
            scripts.lines("variables").stream().filter(line -> line.matches("(BATON_|CHECKED).*")))
        .contains(
            "CHECKED=yes",
            "BATON_MEMBER=a",
            "BATON_ADDRESS=127.0.0.1:1",
            "BATON_PRIMARY_MEMBER=b",
            "BATON_PRIMARY_HOST=::1",
            "BATON_PRIMARY_PORT=2",
            "BATON_PRIMARY_EPOCH=9");
    assertThat(command.metrics.failures).hasValue(0);
  }

  @Test
  void anEmptyServiceStartsOnlyAfterItHasACopy() throws Exception {
    Files.delete(scripts.file("position"));
    start(TIMEOUT);

    service.follow(PRIMARY);

    assertThat(actions()).startsWith("check stopped", "follow stopped");
    assertThat(service.probe()).isEqualTo(ReplicaStatus.replica("copy", 0, false));
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.PROGRAMS)
  void aCommandThatKeepsFailingToStartIsRepaired() throws Exception {
    write("on-start", "grep -q copy position || exit 1");
    start(TIMEOUT);

    service.follow(PRIMARY);

    assertThat(actions()).containsOnlyOnce("follow stopped");
    assertThat(service.probe().ready()).isTrue();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.PROGRAMS)
  void followIsCalledDuringASlowStartAndRepeatedIfThatWasTooEarly() throws Exception {
    write("on-start", "until [ -e called ]; do sleep 0.01; done");
    write("on-follow", "[ -e called ] || { :>called; exit 1; }");
    start(TIMEOUT);

    service.follow(PRIMARY);

    assertThat(actions())
        .filteredOn(line -> line.startsWith("follow"))
        .containsExactly("follow running", "follow running");
  }

  @Test
  void anInterruptedRepairLeavesNoProcess() throws Exception {
    Files.delete(scripts.file("position"));
    write(
        "on-follow",
        "setsid -f sh -c 'echo $$ >daemon; exec sleep 600'; setsid sleep 600 & echo $! >child; wait");
    start(TIMEOUT);
    FutureTask<Void> follow =
        new FutureTask<>(() -> {
          service.follow(PRIMARY);
          return null;
        });
    Thread thread = new Thread(follow);
    thread.start();
    List<ProcessHandle> processes = List.of(process("daemon"), process("child"));
    assertThat(service.probe().detail()).isEqualTo("rewinding or copying the data");

    thread.interrupt();

    assertThatThrownBy(follow::get).hasCauseInstanceOf(InterruptedException.class);
    assertThat(processes).noneMatch(ProcessHandle::isAlive);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.PROGRAMS)
  void aFollowThatOutlivesTheCommandIsKilledAndRepeated() throws Exception {
    startReplica();
    write("on-follow", "rm on-follow; kill $(cat pid); sleep 600");

    service.follow(PRIMARY);

    assertThat(command.metrics.starts).hasValue(2);
    assertThat(actions()).doesNotContain("follow stopped");
  }

  @Test
  void aRepeatedFailureIsLoggedOnce() throws Exception {
    Files.delete(scripts.file("position"));
    start(TIMEOUT);
    write(
        "on-follow",
        "printf 'connecting\\nno password' >&2; echo ignored; echo reason=denied; exit 1");

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> service.follow(PRIMARY))
          .hasMessageEndingWith("failed: denied (see the member's log)");
    }

    assertThat(command.log).filteredOn(line -> line.contains("copying the data")).hasSize(1);
  }

  @Test
  void anUnexpectedPrimaryIsDemoted() throws Exception {
    startReplica();
    write("primary", "");

    service.demoteUnexpectedPrimary();

    assertThat(service.probe().role()).isNotEqualTo(ServiceRole.PRIMARY);
  }

  @Test
  void aServiceThatWasStartedElsewhereIsLeftAlone() throws Exception {
    write("on-probe", "exec echo role=replica");
    start(TIMEOUT);

    assertThatThrownBy(() -> service.follow(PRIMARY)).hasMessageContaining("has not started");

    assertThat(actions()).containsExactly("check stopped");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.PROGRAMS)
  void aProbeFailsIfItPrintsTooMuchOrHangs() throws Exception {
    startReplica();

    write("on-probe", "yes '' | head -n 100000");
    assertThatThrownBy(service::probe).hasMessageContaining("more than 16384 bytes");

    write("on-probe", "setsid sleep 600 & echo $! >child; wait");
    assertThatThrownBy(service::probe).hasMessageContaining("probe failed: timed out");
    assertThat(Path.of("/proc", scripts.lines("child").get(0))).doesNotExist();
  }
}
