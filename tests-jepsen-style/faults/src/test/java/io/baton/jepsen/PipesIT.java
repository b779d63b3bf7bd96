package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the distribution's CLI in shell pipelines, and on a terminal that {@code script} provides.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Timeout(600)
final class PipesIT {
  private final LocalCluster cluster = LocalCluster.started(ClusterPlan.of(1));
  private final OperatorShell shell = OperatorShell.at(cluster, 0);

  PipesIT() throws InterruptedException {}

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void aBackupIsSavedVerifiedAndRestoredThroughPipes() throws InterruptedException {
    shell.run("baton snapshot save - --timeout 1m | gzip >b.gz; test ! -e ./-");
    shell.run("zcat b.gz | baton snapshot verify -");
    assertThat(shell.run("! zcat b.gz | head -c 50 | baton snapshot verify -"))
        .startsWith("baton: stdin: ");
    assertThat(shell.run("! baton snapshot save - --timeout 1m >/dev/full"))
        .contains("cannot write the backup");
    assertThat(shell.run("echo | script -qc 'baton snapshot save -' /dev/null"))
        .contains("to a terminal");

    cluster.kill9(0);
    assertThat(shell.run("zcat b.gz | baton snapshot restore - --config baton.yaml --yes"))
        .contains("Restored", "snapshot restore - ");
  }

  @Test
  void aDeletionAsksAtATerminalEvenIfItsOutputIsRedirected() throws InterruptedException {
    shell.run("baton group create g --timeout 1m");
    String delete = "echo %s | script -qc 'baton group delete g --timeout 1m %s' /dev/null";

    assertThat(shell.run(delete.formatted("n", "| tee log")))
        .contains("[y/N]", "nothing was deleted");
    assertThat(shell.run(delete.formatted("y", ">log 2>&1") + "; grep 'being deleted' log"))
        .contains("[y/N]");
  }
}
