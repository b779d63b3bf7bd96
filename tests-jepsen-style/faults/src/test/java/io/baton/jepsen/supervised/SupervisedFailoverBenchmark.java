package io.baton.jepsen.supervised;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.supervised.SupervisedGroup.Running;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures how soon a successor's command starts, and compares that with the TTL and with a plain
 * committed command of the same run. The system property {@code trials} sets the repetitions.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.PROGRAMS)
@Requires(Need.NAMESPACES)
@WithTestbed
final class SupervisedFailoverBenchmark {
  /** The allowance for cleaning up the old instance, moving the lease and starting the new one. */
  private static final int COMMANDS_PER_TAKEOVER = 60;

  /** A frozen machine's lease must expire first. The 1.1 TTLs allow for drift and expiry checks. */
  @ParameterizedTest
  @CsvSource({"PID_NAMESPACE, false", "PID_NAMESPACE, true", "SUBREAPER, false", "SUBREAPER, true"})
  void afterACrashOrAFreeze(ContainmentOption level, boolean frozen, Testbed testbed)
      throws Exception {
    testbed.startCluster(3);
    testbed.createGroup("baseline", GroupSpec.getDefaultInstance());
    SupervisedGroup group =
        ProcessFaultsIT.createGroup(testbed, level, CommandShape.LEAVES_DAEMON, 0);
    List<Double> commands = new ArrayList<>();
    List<Double> takeovers = new ArrayList<>();
    for (int i = 0; i < Integer.getInteger("trials", 20); i++) {
      Running running = group.awaitRunning();
      for (int sample = 0; sample < 5; sample++) {
        GroupSpec change =
            GroupSpec.newBuilder().setPromoteMillis(20_000L + commands.size()).build();
        long start = System.nanoTime();
        testbed.operator().groups().update("baseline", change);
        commands.add((System.nanoTime() - start) / 1e6);
      }
      Instant failed = Instant.now();
      if (frozen) {
        group.machine(running).freeze();
      } else {
        running.command().destroyForcibly();
      }
      takeovers.add(
          Duration.between(failed, group.awaitNext(running.instance()).started()).toNanos() / 1e6);
      testbed.machines().heal();
    }

    MedianRatio millis = MedianRatio.of(takeovers, commands);
    System.out.printf(
        Locale.ROOT,
        "median takeover %.0f ms, command %.1f ms%n",
        millis.median(),
        millis.baselineMedian());
    double wait = frozen ? 1.1 * ProcessFaultsIT.SPEC.getTtlMillis() : 0;
    assertThat(millis.median())
        .isLessThanOrEqualTo(wait + COMMANDS_PER_TAKEOVER * millis.baselineMedian());
    assertThat(group.overlaps()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void duringALongStop(boolean embedded, boolean killed, Testbed testbed) throws Exception {
    long millis = LongStopIT.failDuringStop(testbed, embedded, killed).toMillis();

    System.out.println("the successor started " + millis + " ms after the fault");
    assertThat((double) millis / LongStopIT.TTL.toMillis())
        .as("the failover in TTLs")
        .isBetween(0.0, 1.5);
  }
}
