package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Member;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nothing outlives a lease unnoticed: neither the epoch file, nor work that a daemon does. */
@Tag(Tier.SOAK)
final class OutlivedLeaseIT extends ProgramTestBase {
  @Test
  void theGuardDeletesTheEpochFileOfAKilledSupervisor() throws Exception {
    SupervisorProcess active = withEpochFile().startActive(IDLE);
    idleMember("m2");
    assertThat(file("epoch")).exists();

    active.supervisor().destroyForcibly();

    group().awaitActive("m2");
    assertThat(file("epoch")).doesNotExist();
  }

  @Test
  void theEpochFileIsGoneBeforeTheCommandStartsAfterAPowerFailure() throws Exception {
    SupervisorProcess active = withEpochFile().startActive(IDLE);
    idleMember("m2");
    active.killNode();
    group().awaitActive("m2");
    assertThat(file("epoch")).exists();

    withEpochFile().startReady(List.of("sh", "-c", "ls >new; mv new listing; exec sleep 600"));

    await("the command has started").until(() -> Files.exists(file("listing")));
    assertThat(text("listing").lines()).doesNotContain("epoch");
  }

  private Member withEpochFile() {
    return member("m1").options(warm("true", "true")).options("--epoch-file=epoch");
  }

  @Test
  void aDaemonsClientIsRefusedEvenOnAStandby() throws Exception {
    host.run("ln -s /bin/true systemctl");
    member("m1").startActive(IDLE);

    SupervisorProcess standby = member("m2").start(List.of("./systemctl", "start", "nginx"));

    await("baton run has exited").until(() -> !standby.isAlive());
    assertThat(standby.exitCode()).hasValue(2);
    assertThat(log("m2")).contains("systemctl hands the work to systemd", "baton run --unit");
    assertThat(group().member("m2")).isEmpty();
  }

  @Test
  void aSupervisorThatCannotNotifySystemdTakesNoLease() throws Exception {
    SupervisorProcess member =
        member("m1").variable("NOTIFY_SOCKET", file("missing").toString()).start(IDLE);

    await("baton run has exited")
        .failFast("m1 has a lease", () -> !group().actives().isEmpty())
        .until(() -> !member.isAlive());
    assertThat(member.exitCode()).hasValue(2);
    assertThat(log("m1")).contains("cannot notify systemd");
  }
}
