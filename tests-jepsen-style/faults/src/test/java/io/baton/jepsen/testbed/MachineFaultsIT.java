package io.baton.jepsen.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that each fault of a {@link Machine} takes effect, and that its repair ends it. */
@Tag(Tier.GATE)
@Tag(Area.TORTURE)
@Requires({Need.NAMESPACES, Need.C_COMPILER})
@WithTestbed
final class MachineFaultsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Test
  void aFreezeAndAKillReachADaemonWithoutParentOrEnvironment(Testbed testbed) throws Exception {
    Machine machine = testbed.machine("a");
    ChildProcess bystander = testbed.machine("b").start("sleep", List.of("sleep", "600"));
    machine.run("setsid --fork env -i sleep 600");
    assertThat(machine.processes()).hasSize(1);
    Path status = Path.of("/proc/" + machine.processes().get(0).pid(), "status");

    FaultRepair thaw = machine.freeze();
    await().atMost(TIMEOUT).until(() -> Files.readString(status).contains("State:\tT"));
    thaw.repair();
    await().atMost(TIMEOUT).until(() -> Files.readString(status).contains("State:\tS"));
    machine.killAll();

    assertThat(machine.processes()).isEmpty();
    assertThat(bystander.isAlive()).isTrue();
  }

  @Test
  void aMachineThatIsOffDoesNotEvenRefuseConnections(Testbed testbed) {
    Machine client = testbed.machine("a");
    Machine server = testbed.machine("b");
    String connect = "echo >/dev/tcp/" + server.address() + "/7";

    FaultRepair powerOn = server.powerOff();
    assertThat(client.tryRun(List.of("timeout", "1", "bash", "-c", connect)).exitCode())
        .isEqualTo(124);

    powerOn.repair();
    assertThat(client.tryRun(List.of("bash", "-c", connect)).output()).contains("refused");
  }

  @Test
  void aBootedMachineLosesItsProcessesAndMountsWithThePower(Testbed testbed) throws Exception {
    List<String> init =
        List.of("sh", "-ec", "mount -t tmpfs run /run; hostname booted; exec sleep 600");
    Machine machine = testbed.machine("a").boot(init, "grep -qx sleep /proc/1/comm");
    assertThat(machine.run("touch /run/lost kept; hostname")).isEqualTo("booted");
    machine.start("sleep", List.of("sleep", "600"));

    machine.powerOff();
    assertThat(machine.processes()).isEmpty();

    machine.boot(init, "grep -qx sleep /proc/1/comm");
    assertThat(machine.run("ls . /run")).contains("kept").doesNotContain("lost");
  }

  @Test
  void aFullDiskRejectsWritesAndAStalledDiskBlocksSyncs(Testbed testbed) {
    Machine machine = testbed.machine("a").withSmallDisk(4).withShim();
    List<String> write = List.of("dd", "if=/dev/zero", "of=file", "count=64", "conv=fsync");

    machine.fillDisk(0);
    assertThat(machine.tryRun(write).exitCode()).isNotZero();
    testbed.machines().heal();

    FaultRepair release = machine.stallDisk();
    ChildProcess writer = machine.start("dd", write);
    await().atMost(TIMEOUT).until(() -> machine.shim().counters().fsyncsDelayed() > 0);
    assertThat(writer.isAlive()).isTrue();
    release.repair();
    assertThat(writer.awaitExit()).isZero();
  }

  @Test
  void aShiftedClockAffectsOnlyItsMachine(Testbed testbed) {
    testbed.machine("a").withShim().shiftClock(Duration.ofDays(2));
    long tomorrow = Instant.now().plus(Duration.ofDays(1)).getEpochSecond();

    assertThat(Long.parseLong(testbed.machine("a").run("date +%s"))).isGreaterThan(tomorrow);
    assertThat(Long.parseLong(testbed.machine("b").run("date +%s"))).isLessThan(tomorrow);
  }
}
