package io.baton.jepsen.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.FileSystemType;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.PowerCut;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cuts the power around the restore of a sole coordinator, which no peer can hold back. */
@Tag(Tier.SOAK)
@Tag(Area.POWER)
@Requires({Need.NAMESPACES, Need.VOLATILE_DISKS})
@WithTestbed
final class InterruptedRestoreIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Testbed testbed;
  private final Machine machine;
  private final LocalCluster cluster;

  InterruptedRestoreIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    machine = testbed.machine("n1").withVolatileDisk(FileSystemType.XFS);
    cluster = testbed.startCluster(1);
    testbed.admin().create("saved", 5_000);
    testbed.operator().cluster().saveBackup(testbed.directory().resolve("prod.backup"));
    cluster.kill9(0);
  }

  @Test
  void aCoordinatorThatStartsAtBootFoundsNoEmptyCluster() throws Exception {
    interrupt(RestoreCommands.restore(machine), new PowerCut.Plan("/baton.restored", 1, 0));
    assertStartIsRefused();

    machine.run(RestoreCommands.restore(machine));

    assertServesSavedGroup();
  }

  @Test
  void aRecoveryCanBeRepeatedAndKeepsTheOldDataTogether() throws Exception {
    interrupt(RestoreCommands.recover(machine), new PowerCut.Plan("", 1, 0));
    interrupt(RestoreCommands.recover(machine), new PowerCut.Plan("/before-restore", 3, 0));

    machine.run(RestoreCommands.recover(machine));

    assertServesSavedGroup();
    assertThat(machine.run("ls -d before-restore-*")).hasLineCount(1);
    assertThat(machine.run("ls before-restore-*").lines())
        .contains("baton.marker", "raft", "store");
  }

  @Test
  void theFilesThatRootHasRestoredStillBelongToTheServiceUser() {
    machine.run("chown -R nobody .; sync --file-system .");
    machine.run(RestoreCommands.restore(machine));

    machine.powerOff(0);

    assertThat(machine.run("find . ! -user nobody")).isEmpty();
  }

  @Test
  void aDirectoryThatAnInterruptedRestoreHasCreatedBelongsToTheServiceUser() throws Exception {
    machine.run("chown -R nobody .; sync --file-system .");
    List<String> restore =
        RestoreCommands.restore(machine).stream()
            .map(word -> word.startsWith("--node.data-dir") ? word + "/new" : word)
            .toList();
    interrupt(restore, new PowerCut.Plan("/baton.restored", 1, 0));

    machine.run(restore);

    assertThat(machine.run("find new ! -user nobody")).isEmpty();
  }

  private void interrupt(List<String> command, PowerCut.Plan plan) throws InterruptedException {
    try (PowerCut cut = machine.cutPowerDuringSync(plan, List.of(machine))) {
      machine.start("restore", command);
      Await.value("the cut", TIMEOUT, cut::interruptedSync);
    }
  }

  private void assertStartIsRefused() {
    cluster.start(0);
    await().atMost(TIMEOUT).until(() -> !cluster.isRunning(0) || cluster.confirmsLeadership(0));
    assertThat(cluster.isRunning(0)).as("serves without the backup's data").isFalse();
    assertThat(cluster.log(0)).content().contains("did not finish; run it again");
  }

  private void assertServesSavedGroup() throws InterruptedException {
    cluster.start(0);
    cluster.awaitServing();
    assertThat(testbed.admin().groups()).containsKey("saved");
  }
}
