package io.baton.jepsen.idle;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.idle.QuietWorker.Monitor;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts the safepoints of workers with {@code -Xlog:safepoint}, to show that watching healthy work
 * does not stop the JVM. The log names only operations, so a deadlocked worker shows that the
 * watcher's operation would be noticed.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.MEMBERS)
@WithTestbed
final class SafepointBenchmark {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Pattern SAFEPOINT = Pattern.compile("Safepoint \"(\\w+)\"");

  /** The operations of the garbage collectors and the compilers. */
  private static final String HOUSEKEEPING = "Clean\\w+|ICBufferFull|(G1|Gen|Serial|Collect)\\w+";

  /** The long TTL keeps a busy machine from ending a lease, which may cost a stack. */
  private static final GroupSpec SPEC =
      GroupSpec.newBuilder().setTtlMillis(30_000).setMaxSilenceMillis(30_000).build();

  private static final String BLOCKED = "the task is BLOCKED";
  private static final int BLOCKED_PERIODS = 8;

  @Test
  void theWatcherStopsTheJvmOnlyForADeadlock(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    start(testbed, Monitor.FREE);
    start(testbed, Monitor.CONTENDED);
    start(testbed, Monitor.DEADLOCKED);

    Await.until(
        "the verdict", TIMEOUT, () -> log(testbed, Monitor.DEADLOCKED).contains("deadlock at"));
    Await.until(
        "the task to be blocked repeatedly",
        TIMEOUT,
        () ->
            log(testbed, Monitor.CONTENDED).lines().filter(BLOCKED::equals).count()
                >= BLOCKED_PERIODS);

    assertThat(safepoints(testbed, Monitor.FREE).keySet())
        .allMatch(operation -> operation.matches(HOUSEKEEPING));
    assertThat(safepoints(testbed, Monitor.CONTENDED).keySet())
        .allMatch(operation -> operation.matches(HOUSEKEEPING));
    assertThat(safepoints(testbed, Monitor.DEADLOCKED)).containsKey("ThreadDump");
  }

  private static void start(Testbed testbed, Monitor monitor)
      throws IOException, InterruptedException {
    TestGroup group = testbed.createGroup(group(monitor), SPEC);
    QuietWorker.start(
        testbed, Checkout.root(), group.name(), "a", "-Xlog:safepoint", "-Dmonitor=" + monitor);
    group.awaitActive("a");
  }

  private static Map<String, Integer> safepoints(Testbed testbed, Monitor monitor) {
    Map<String, Integer> counts = new TreeMap<>();
    SAFEPOINT
        .matcher(log(testbed, monitor))
        .results()
        .forEach(match -> counts.merge(match.group(1), 1, Integer::sum));
    System.out.println(
        "Safepoints since the start, with a monitor that is " + monitor + ": " + counts);
    return counts;
  }

  private static String log(Testbed testbed, Monitor monitor) {
    return testbed.machine("a").readLog(group(monitor));
  }

  private static String group(Monitor monitor) {
    return monitor.name().toLowerCase(Locale.ROOT);
  }
}
