package io.baton.jepsen.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.supervised.MedianRatio;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Measures how soon the CLI exits, what a lock costs, and what a large cluster adds to a check. */
@Tag(Tier.BENCHMARK)
@Tag(Area.OPERATIONS)
@Isolated
@Timeout(900)
@WithTestbed
final class CliBenchmark {
  private static final int TURNS = 9;
  private static final int EXIT_TURNS = 5;

  /** Each round of these leaves the cluster as it was. */
  private static final List<String> SHORT_COMMANDS =
      List.of(
          "status",
          "status --check",
          "groups",
          "members",
          "leases",
          "locks",
          "jobs",
          "wait pair",
          "doctor",
          "explain pair",
          "history",
          "timeline pair",
          "group create other",
          "group set other --ttl 7s",
          "group describe other",
          "group delete other --yes",
          "switchover pair",
          "drain pair a",
          "undrain pair a",
          "pause pair",
          "resume pair",
          "coordinator list",
          "access list",
          "log-level",
          "snapshot save backup");

  private record Run(String output, double millis, double exitMillis) {}

  @Test
  void everyShortSubcommandExitsRightAfterItsLastOutput(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(3).withJvmOptions());
    startPair(testbed, cluster);
    Map<String, List<Double>> delays = new LinkedHashMap<>();

    for (int turn = 0; turn < EXIT_TURNS; turn++) {
      for (String command : SHORT_COMMANDS) {
        double delay = run(cluster, command).exitMillis();
        delays.computeIfAbsent(command, first -> new ArrayList<>()).add(delay);
      }
      Files.delete(cluster.directory().resolve("backup"));
    }

    delays.values().forEach(Collections::sort);
    delays.forEach((command, millis) ->
        System.out.printf(
            "%s: %.0f ms (%.0f-%.0f)%n",
            command, millis.get(EXIT_TURNS / 2), millis.get(0), millis.get(EXIT_TURNS - 1)));
    assertThat(delays)
        .allSatisfy(
            (command, millis) -> assertThat(millis.get(EXIT_TURNS / 2)).as(command).isLessThan(50));
  }

  @Test
  void aLockedCommandTakesLittleLongerThanAStatus(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(3).withJvmOptions());
    startPair(testbed, cluster);
    List<Double> status = new ArrayList<>();
    List<Double> lock = new ArrayList<>();
    List<Double> once = new ArrayList<>();

    for (int turn = 0; turn < Integer.getInteger("turns", 15); turn++) {
      status.add(run(cluster, "status").millis());
      lock.add(run(cluster, "lock pair name -- true").millis());
      once.add(run(cluster, "once pair job-" + turn + " --every 1h -- true").millis());
    }

    MedianRatio locked = MedianRatio.of(lock, status);
    MedianRatio job = MedianRatio.of(once, status);
    System.out.printf("lock: %.2f times as long as status: %s%n", locked.ratio(), locked);
    System.out.printf("once: %.2f times as long as status: %s%n", job.ratio(), job);
    assertThat(locked.ratio()).isLessThanOrEqualTo(1.3);
  }

  @Test
  void checkingTenThousandGroupsTakesAtMostTwiceAsLongAsOne(Testbed testbed) throws Exception {
    LocalCluster large = new ManyRoles(testbed).cluster;
    LocalCluster small =
        testbed.closeAfterwards(LocalCluster.started(ClusterPlan.of(3).withJvmOptions()));
    startPair(testbed, small);
    OperatorShell.of(small).awaitStatusOk();
    OperatorShell.of(large).awaitStatusOk();
    List<Double> many = new ArrayList<>();
    List<Double> one = new ArrayList<>();

    for (int turn = 0; turn < TURNS; turn++) {
      Run check = run(large, "status --check");
      assertThat(check.output()).contains("groups: " + ManyRoles.ROLES);
      many.add(check.millis());
      one.add(run(small, "status --check").millis());
    }

    MedianRatio ratio = MedianRatio.of(many, one);
    System.out.printf("%.2f times as long: %s%n", ratio.ratio(), ratio);
    assertThat(ratio.ratio()).isLessThanOrEqualTo(2);
  }

  private static void startPair(Testbed testbed, LocalCluster cluster) throws Exception {
    run(cluster, "group create pair");
    for (String member : List.of("a", "b")) {
      testbed.closeAfterwards(
          Agent.builder()
              .endpoints(String.join(",", cluster.harnessEndpoints()))
              .host(member)
              .group("pair")
              .member(member)
              .readiness(Readiness.READY)
              .listener(
                  new RoleListener() {
                    @Override
                    public void onActive(Lease lease) {}

                    @Override
                    public void onPassive(Cause cause) {}
                  })
              .start());
    }
    run(cluster, "wait pair");
  }

  private static Run run(LocalCluster cluster, String arguments) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder((cluster.home(0) + "/bin/baton " + arguments).split(" "))
            .directory(cluster.directory().toFile())
            .redirectErrorStream(true);
    builder.environment().put("BATON_ENDPOINTS", String.join(",", cluster.harnessEndpoints()));
    long start = System.nanoTime();
    Process process = builder.start();
    StringBuilder output = new StringBuilder();
    long lastOutput = start;
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        lastOutput = System.nanoTime();
        output.append(line).append('\n');
      }
    }
    // A check may also end with WARNING, because of the machine's disk.
    assertThat(process.waitFor()).as("%s: %s", arguments, output).isIn(0, 10);
    long end = System.nanoTime();
    return new Run(output.toString(), (end - start) / 1e6, (end - lastOutput) / 1e6);
  }
}
