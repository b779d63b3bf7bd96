package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code baton once} in lines that a shell runs as cron's does. */
@Tag(Tier.GATE)
@Tag(Area.JOBS)
@WithTestbed
final class ShellLinesIT {
  private static final String ONCE = "baton once batch nightly --every 366d";

  @Test
  void aLineRunsAsAWholeOnOneMachineOrFailsOnAll(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create batch --ttl 30s --timeout 1m");

    assertThat(asCron(testbed, "sh", ONCE + " -- seq 1000 | gzip > lost.gz"))
        .contains("every machine would run \"gzip\"", "-c 'dump | gzip > file'", "baton cron")
        .endsWith("exit 143\n");
    assertThat(asCron(testbed, "bash", ONCE + " -- cd / >/dev/null 2>&1; echo $((6 * 7)); nproc"))
        .contains("every machine would run \"nproc\"")
        .doesNotContain("42\n")
        .endsWith("exit 143\n");

    // The refused lines have not used up the due time.
    String line = "cd . && " + ONCE + " -c 'seq 1000 | gzip > dump.gz && echo ran' >> log 2>&1";
    assertThat(asCron(testbed, "sh", line) + asCron(testbed, "sh", line))
        .isEqualTo("exit 0\nexit 0\n");
    assertThat(testbed.shell().run("zcat dump.gz | wc -l; cat log")).isEqualTo("1000\nran\n");
  }

  private static String asCron(Testbed testbed, String shell, String line)
      throws InterruptedException {
    return testbed
        .shell()
        .with("LINE", line)
        .run("{ set +e; " + shell + " -c \"$LINE\"; echo exit $?; } 2>&1 | cat");
  }
}
