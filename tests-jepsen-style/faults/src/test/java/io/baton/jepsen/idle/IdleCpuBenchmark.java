package io.baton.jepsen.idle;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the CPU time of idle members with that of 0.6.0: active and standby, with default
 * settings and with {@code max-silence}. All members of a comparison run at once against one
 * coordinator, so that the machine's load affects them alike. The output has each process's time,
 * and the mean time of each thread.
 *
 * <p>The system property {@code groups} sets the number of groups per variant, {@code
 * warmUpSeconds} and {@code seconds} set the durations, and {@code jvmOptions} replaces the options
 * of the agents' JVMs.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.MEMBERS)
@Requires({Need.PYTHON, Need.RELEASES})
@WithTestbed
final class IdleCpuBenchmark {
  private static final double TOLERATED_RATIO = 1.05;
  private static final int GROUPS = Integer.getInteger("groups", 3);

  /** These groups have 24,000 threads, and Linux may be limited to 32,768. */
  private static final int MAX_GROUPS_WITH_THREADS = 2;

  /**
   * Compiles the idle code during the warm-up. By default, a JVM does so over hours. Its compilers
   * then take a third of the CPU time in the first minutes, and vary by more than the limit.
   */
  private static final String JVM_OPTIONS =
      System.getProperty("jvmOptions", "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.1");

  private static final String PYTHON_WORKER =
      """
      import baton, signal
      def work(grant):
          while not grant.ending.wait(1): pass
      baton.while_active(work)
      signal.pause()
      """;

  private final Testbed testbed;
  private final IdleComparison comparison;

  IdleCpuBenchmark(Testbed testbed) {
    this.testbed = testbed;
    this.comparison = new IdleComparison(testbed);
  }

  @BeforeEach
  void startCluster() throws InterruptedException {
    testbed.startCluster(1);
  }

  @Test
  void anIdleAgentUsesAtMostFivePercentMore() throws Exception {
    compareAgents(GROUPS, 0);
  }

  @Test
  void theLimitHoldsInAJvmWith2000Threads() throws Exception {
    compareAgents(Math.min(GROUPS, MAX_GROUPS_WITH_THREADS), 2_000);
  }

  /** Has no limit. The times include the guard and the program. */
  @Test
  void supervisorsAreMeasured() throws Exception {
    comparison.start(
        "baton run",
        GROUPS,
        (sources, group, id) -> start(member(sources, group, id), "sleep", "infinity"));
    comparison.start(
        "baton run --api with Python",
        GROUPS,
        (sources, group, id) ->
            start(
                member(sources, group, id)
                    .options("--api")
                    .variable("PYTHONPATH", sources.resolve("client/local/python").toString())
                    .variable("PYTHONDONTWRITEBYTECODE", "1"),
                "/usr/bin/python3",
                "-c",
                PYTHON_WORKER));

    assertThat(comparison.measure()).isNotEmpty();
  }

  private void compareAgents(int groups, int parkedThreads) throws Exception {
    String[] options = (JVM_OPTIONS + " -DparkedThreads=" + parkedThreads).strip().split(" +", -1);
    comparison.start(
        "An agent beside " + parkedThreads + " parked threads",
        groups,
        (sources, group, id) -> QuietWorker.start(testbed, sources, group, id, options));

    Map<String, Double> ratios = comparison.measure();

    assertThat(ratios)
        .allSatisfy(
            (name, ratio) -> assertThat(ratio).as(name).isLessThanOrEqualTo(TOLERATED_RATIO));
  }

  private Member member(Path sources, String group, String id) {
    return testbed.member(group, id).from(sources.resolve("deploy/target/baton"));
  }

  private ProcessHandle start(Member member, String... command) {
    SupervisorProcess process = member.start(List.of(command));
    testbed.<AutoCloseable>closeAfterwards(process::killNode);
    return process.supervisor();
  }
}
