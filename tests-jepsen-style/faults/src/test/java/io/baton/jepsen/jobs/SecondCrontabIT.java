package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.coordinators.MutualTls;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a group has one crontab, with the permissions that a member's account has. */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@WithTestbed
final class SecondCrontabIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final Path credentials;

  SecondCrontabIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    cluster = testbed.prepareCluster(ClusterPlan.of(1));
    MutualTls.require(testbed);
    cluster.startAll();
    cluster.awaitServing();
    credentials = MutualTls.admitMembers(testbed);
    testbed.shell().with("BATON_CREDENTIALS", "admin").run("baton group create batch --ttl 30s");
  }

  @Test
  void aSecondCrontabInAGroupIsRefusedButAnotherVersionIsNot() throws InterruptedException {
    cron("first", "0 0 29 2 * backup\n");
    assertThat(awaitVerdict("first")).contains("loaded version");

    ChildProcess second = cron("second", "0 0 29 2 * report\n");
    assertThat(awaitVerdict("second")).contains("a group has one crontab");
    assertThat(second.awaitExit()).isEqualTo(5);

    cron("edited", "0 0 29 2 * backup\n0 0 29 2 * prune\n");
    assertThat(awaitVerdict("edited")).contains("loaded version");
    assertThat(testbed.shell().with("BATON_CREDENTIALS", "admin").run("baton status -o json"))
        .contains("crontab-differs");
  }

  private ChildProcess cron(String name, String crontab) {
    Machine machine = testbed.machine(name);
    return machine.start(
        "cron",
        List.of(
            "env",
            "BATON_ENDPOINTS=" + cluster.apiAddress(0),
            "BATON_CREDENTIALS=" + credentials,
            ClusterPlan.of(1).home().resolve("bin/baton").toString(),
            "cron",
            "batch",
            machine.write("crontab", crontab).toString()));
  }

  private String awaitVerdict(String name) {
    return await()
        .atMost(TIMEOUT)
        .until(
            () -> testbed.machine(name).readLog("cron"),
            log -> log.contains("loaded version") || log.contains("a group has one crontab"));
  }
}
