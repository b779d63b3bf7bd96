package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.CpuShare;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Limits each coordinator to a fraction of a core with a control group, starts all of them, and
 * kills the leader. Both elections must produce a leader that stays for ten seconds, within three
 * times the coordinators' startup time under the same limit.
 */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires(Need.ROOT)
@Isolated
@WithTestbed
final class StarvedElectionIT {
  private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Matches the log lines for the first commit of a leader's term, and for its end. */
  private static final Pattern LEADERSHIP = Pattern.compile("leads( no more|): term=([0-9]+)");

  /** The leader of a term, and the time at which it was observed. */
  private record Leadership(int index, long term, long sinceNanos) {}

  @ParameterizedTest(name = "{0} % of a core, TLS: {1}")
  @CsvSource({"20, false, 2", "5, true, 1"})
  void starvedCoordinatorsElectAStableLeader(int percent, boolean tls, int rounds, Testbed testbed)
      throws Exception {
    List<CpuShare> shares =
        Stream.generate(() ->
                testbed.closeAfterwards(
                    CpuShare.of(percent)
                        .orElseThrow(() ->
                            new IllegalStateException(
                                "cannot create a control group for CPU time"))))
            .limit(3)
            .toList();
    LocalCluster cluster = testbed.prepareCluster(ClusterPlan.of(3));
    if (tls) {
      MutualTls.require(testbed);
    }

    for (int round = 0; round < Integer.getInteger("repetitions", rounds); round++) {
      Coordinators.killAll(cluster);
      long lastTerm = leadership(cluster).term();
      long started = System.nanoTime();
      for (int i = 0; i < 3; i++) {
        cluster.start(i);
        shares.get(i).addProcess(cluster.pid(i));
      }
      Await.until(
          "two coordinators to be reachable",
          Duration.ofMinutes(6),
          () -> IntStream.range(0, 3).filter(i -> accepts(cluster.raftAddress(i))).count() >= 2);
      long reachable = System.nanoTime();
      Duration bound = Duration.ofNanos(3 * (reachable - started));

      Leadership first = awaitStableLeader(cluster, lastTerm);
      assertThat(Duration.ofNanos(first.sinceNanos() - reachable)).isLessThanOrEqualTo(bound);
      long killed = System.nanoTime();
      cluster.kill9(first.index());
      Leadership second = awaitStableLeader(cluster, first.term());
      assertThat(Duration.ofNanos(second.sinceNanos() - killed)).isLessThanOrEqualTo(bound);
    }
  }

  private static boolean accepts(String address) {
    URI uri = URI.create("tcp://" + address);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), 100);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  private static Leadership awaitStableLeader(LocalCluster cluster, long lastTerm)
      throws InterruptedException {
    Leadership[] last = {leadership(cluster)};
    return Await.value(
        "a stable leader",
        Coordinators.TIMEOUT,
        () -> {
          Leadership now = leadership(cluster);
          if (now.term() != last[0].term()) {
            last[0] = now;
          }
          boolean stable = now.sinceNanos() - last[0].sinceNanos() >= STABLE_NANOS;
          return stable && now.term() > lastTerm ? Optional.of(last[0]) : Optional.empty();
        });
  }

  /**
   * Returns the leader of the newest term that has not logged its end, which a killed leader never
   * does. This reads the logs, because requests would use up the coordinators' CPU time.
   */
  private static Leadership leadership(LocalCluster cluster) {
    Leadership newest = new Leadership(-1, 0, System.nanoTime());
    for (int i = 0; i < cluster.size(); i++) {
      long term = 0;
      Matcher line =
          LEADERSHIP.matcher(
              Files.exists(cluster.log(i)) ? contentOf(cluster.log(i).toFile()) : "");
      while (line.find()) {
        term = line.group(1).isEmpty() ? Long.parseLong(line.group(2)) : 0;
      }
      if (term > newest.term()) {
        newest = new Leadership(i, term, newest.sinceNanos());
      }
    }
    return newest;
  }
}
