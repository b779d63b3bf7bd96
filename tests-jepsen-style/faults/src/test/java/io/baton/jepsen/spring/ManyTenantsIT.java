package io.baton.jepsen.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A Spring application works for 1,000 tenants, each of which has a group and takes 0.3 s to stop.
 * After its network is cut, the work for each tenant ends before the successor's begins. All
 * machines share one monotonic clock. The system property {@code ttl} changes the groups' TTL.
 */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@Requires(Need.NAMESPACES)
@WithTestbed
@Isolated
final class ManyTenantsIT {
  private static final int TENANTS = 1_000;
  private static final String TTL = System.getProperty("ttl", "10s");
  private static final String SOURCE = "TenantsApplication.java";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Test
  void aNetworkCutCausesNoOverlap(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    Path program = Files.createDirectory(testbed.directory().resolve("program"));
    try (InputStream source = ManyTenantsIT.class.getResourceAsStream(SOURCE)) {
      Files.copy(source, program.resolve(SOURCE));
    }
    String classPath = SpringCompiler.compile(program, "boot-3", List.of(SOURCE));
    Machine a = start(testbed, "a", classPath);
    awaitAll(a, "started");
    Machine b = start(testbed, "b", classPath);
    assertThat(times(a, "stopping")).as("stops before the cut").isEmpty();

    a.isolate();

    Map<Integer, Long> started = awaitAll(b, "started");
    Map<Integer, Long> stopped = awaitAll(a, "stopped");
    Map<Integer, Long> stopping = times(a, "stopping");
    long first = Collections.min(stopping.values());
    System.out.printf(
        "After the first stop began: the last began at %d ms, and ended at %d ms; the first successor began at %d ms%n",
        (Collections.max(stopping.values()) - first) / 1_000_000,
        (Collections.max(stopped.values()) - first) / 1_000_000,
        (Collections.min(started.values()) - first) / 1_000_000);
    assertThat(started.keySet().stream().filter(t -> started.get(t) < stopped.get(t)).count())
        .as("tenants for which both instances worked")
        .isZero();
  }

  private static Machine start(Testbed testbed, String name, String classPath) {
    Machine machine = testbed.machine(name);
    machine.start(
        "spring",
        List.of(
            System.getProperty("java.home") + "/bin/java",
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dtenants=" + TENANTS,
            "-Dttl=" + TTL,
            "-cp",
            classPath,
            "trial.TenantsApplication",
            "--baton.endpoints=" + String.join(",", testbed.cluster().endpoints()),
            "--baton.group=application",
            "--baton.create-group.ttl=" + TTL,
            "--baton.member=" + name));
    await().atMost(TIMEOUT).until(() -> machine.readLog("spring").contains("trial: joined"));
    return machine;
  }

  private static Map<Integer, Long> awaitAll(Machine machine, String event) {
    return await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(TIMEOUT)
        .until(() -> times(machine, event), times -> times.size() == TENANTS);
  }

  /** Returns the time of each tenant's first event of a kind. */
  private static Map<Integer, Long> times(Machine machine, String event) {
    return Pattern.compile("trial: " + event + " (\\d+) (-?\\d+);")
        .matcher(machine.readLog("spring"))
        .results()
        .collect(
            Collectors.toMap(
                line -> Integer.valueOf(line.group(1)),
                line -> Long.valueOf(line.group(2)),
                Math::min));
  }
}
