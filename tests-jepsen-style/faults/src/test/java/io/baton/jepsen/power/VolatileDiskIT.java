package io.baton.jepsen.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.FileSystemType;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.machine.PowerCut;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the harness's power cuts lose unsynced data, and nothing else. */
@Tag(Tier.GATE)
@Tag(Area.POWER)
@Requires({Need.NAMESPACES, Need.VOLATILE_DISKS})
@WithTestbed
final class VolatileDiskIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int SECTOR = 512;
  private static final int SECTORS = 256;

  @ParameterizedTest
  @EnumSource
  void syncedDataSurvivesAndUnsyncedDataIsLost(FileSystemType type, Testbed testbed) {
    Machine machine = testbed.machine("a").withVolatileDisk(type);
    machine.run("echo old >file; sync file .; echo new 1<>file");

    machine.powerOff(0);

    assertThat(machine.run("cat file")).isEqualTo("old");
  }

  @ParameterizedTest
  @EnumSource
  void aCutDuringASyncKeepsAnySubsetOfTheSectors(FileSystemType type, Testbed testbed)
      throws Exception {
    Machine machine = testbed.machine("a").withVolatileDisk(type);
    Path file = machine.write("file", "o".repeat(SECTORS * SECTOR));
    machine.write("next", "n".repeat(SECTORS * SECTOR));
    machine.run("sync file next .");
    String script =
        "echo kept >other; sync other .; dd if=next of=file conv=notrunc,fsync; echo synced";

    try (PowerCut cut =
        machine.cutPowerDuringSync(new PowerCut.Plan("/file", 1, 50), List.of(machine))) {
      machine.start("writer", List.of("sh", "-ec", script));
      assertThat(Await.value("the cut", TIMEOUT, cut::interruptedSync)).isEqualTo("a/file");
    }

    assertThat(machine.readLog("writer")).doesNotContain("synced");
    assertThat(machine.run("cat other")).isEqualTo("kept");
    String sectors = Files.readString(file).replaceAll("(.)\\1{" + (SECTOR - 1) + "}", "$1");
    assertThat(sectors).hasSize(SECTORS).contains("ono", "non");
  }

  @Test
  void aTestThatIsKilledDuringACutLeavesNoLoopDevice(Testbed testbed) throws Exception {
    Machine host = testbed.machine("host");
    List<String> command = new ArrayList<>();
    command.add(Checkout.root().resolve("scripts/prove.d/sandbox.sh").toString());
    command.addAll(host.java(List.of("-Dbaton.root=" + Checkout.root()), BlockedTest.class));
    ChildProcess sandbox = host.start("test", command);
    await()
        .atMost(TIMEOUT)
        .until(() -> host.readLog("test").contains("blocked") || !sandbox.isAlive());
    // The sequence number tells this use of the device from that of a later test.
    String sequence = "cat /sys/block/" + host.run("basename $(cat device)") + "/diskseq";
    String attached = host.run(sequence);

    sandbox.kill9();

    await().atMost(TIMEOUT).until(() -> !host.run(sequence).equals(attached));
    await().atMost(TIMEOUT).until(() -> host.processes().isEmpty());
  }

  /** Names its loop device in the file "device", and then waits for a sync that a cut blocks. */
  static final class BlockedTest {
    private BlockedTest() {}

    public static void main(String[] arguments) throws InterruptedException {
      Machine machine =
          Machines.in(Path.of("").toAbsolutePath())
              .machine("a")
              .withVolatileDisk(FileSystemType.XFS);
      machine.run("findmnt --noheadings --output=SOURCE --target . >../device");
      PowerCut cut = machine.cutPowerDuringSync(new PowerCut.Plan("", 1, 0), List.of(machine));
      ChildProcess writer =
          machine.start("writer", List.of("sh", "-c", "while date >file; do sync file; done"));
      System.out.println("blocked in " + Await.value("the cut", TIMEOUT, cut::interruptedSync));
      writer.process().waitFor();
    }
  }
}
