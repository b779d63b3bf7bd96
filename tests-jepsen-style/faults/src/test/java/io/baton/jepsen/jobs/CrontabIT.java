package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code baton once} in the crontabs of Debian's cron, for two of its minutes. */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Requires({Need.NAMESPACES, Need.CRON})
@WithTestbed
final class CrontabIT {
  private static final String EVERY_MINUTE = "* * * * *";

  @Test
  void aScheduleRunsOncePerMinuteAndAResidentTimerIsNotStartedTwice(Testbed testbed)
      throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create batch --ttl 20s");
    testbed.shell().awaitStatusOk();
    Path cron = testbed.directory().resolve("private-cron.sh");
    try (InputStream script = CrontabIT.class.getResourceAsStream("private-cron.sh")) {
      Files.copy(script, cron);
    }
    assertThat(cron.toFile().setExecutable(true)).isTrue();
    Path runs = Files.createFile(testbed.directory().resolve("runs"));
    String work = "echo $BATON_DUE_MILLIS >>" + runs;
    Machine a =
        start(testbed, "a", cron, "work", "--schedule", EVERY_MINUTE, "--", "sh", "-c", work);
    Machine b =
        start(testbed, "b", cron, "work", "--schedule", EVERY_MINUTE, "--", "sh", "-c", work);
    Machine c = start(testbed, "c", cron, "timer", "--cron", "@yearly", "--", "true");

    await()
        .atMost(Duration.ofMinutes(4))
        .until(() -> Files.readAllLines(runs).size() >= 2 && c.readLog("cron").contains("baton:"));

    List<Long> dueTimes = Files.readAllLines(runs).stream().map(Long::valueOf).toList();
    assertThat(dueTimes).doesNotHaveDuplicates().allMatch(millis -> millis % 60_000 == 0);
    assertThat(dueTimes.get(1) - dueTimes.get(0)).isEqualTo(60_000);
    assertThat(a.readLog("cron") + b.readLog("cron")).isEmpty();
    assertThat(c.readLog("cron")).contains("already runs this line", "use --schedule");
    assertThat(testbed.shell().run("baton history"))
        .contains("GROUP_CREATED")
        .doesNotContain("SESSION_", "MEMBER_", "JOB_MISSED");
    testbed.shell().awaitStatusOk();
  }

  private static Machine start(Testbed testbed, String name, Path cron, String... arguments) {
    Machine machine = testbed.machine(name);
    List<String> command = new ArrayList<>();
    command.add("env");
    command.add("BATON_ENDPOINTS=" + String.join(",", testbed.cluster().endpoints()));
    command.add("BATON_JAVA_HOME=" + System.getProperty("java.home"));
    command.addAll(List.of(cron.toString(), machine.log("cron").toString()));
    command.addAll(List.of(ClusterPlan.of(1).home() + "/bin/baton", "once", "batch"));
    command.addAll(List.of(arguments));
    machine.start("cron", command);
    return machine;
  }
}
