package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import io.baton.jepsen.workload.Acknowledgements;
import io.baton.jepsen.workload.DeposedLeaderChecker;
import io.baton.jepsen.workload.RawSession;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Partitions the leader from its peers, but not from its clients. It must acknowledge nothing that
 * was sent after the partition, and no client may read stale state.
 */
@Tag(Area.COORDINATORS)
@WithTestbed(proxies = true)
final class DeposedLeaderIT {
  private static final Duration INTERVAL = Duration.ofMillis(20);

  /** The load before the partition. */
  enum PriorLoad {
    /** Reads, commands and keepalives. */
    BUSY,
    /** One session with one keepalive per second. */
    QUIET,
    /** No load at all, so that there are not even empty rounds. */
    SILENT
  }

  @BeforeAll
  static void startCluster(Testbed testbed) throws Exception {
    testbed.startCluster(3);
  }

  @Tag(Tier.GATE)
  @ParameterizedTest(name = "{0}")
  @EnumSource(names = {"BUSY", "QUIET"})
  void aDeposedLeaderAcknowledgesNothing(PriorLoad load, Testbed testbed) throws Exception {
    assertThat(depose(testbed, load, false)).isEmpty();
  }

  @Tag(Tier.SOAK)
  @ParameterizedTest(name = "{0}")
  @EnumSource
  void noLeaderInTurnAcknowledgesAnything(PriorLoad load, Testbed testbed) throws Exception {
    for (int i = 0; i < Integer.getInteger("repetitions", 1); i++) {
      assertThat(depose(testbed, load, false)).isEmpty();
    }
  }

  @Test
  @Tag(Tier.SOAK)
  void theCheckDetectsThatLocalReadsAreStale(Testbed testbed) throws Exception {
    assertThat(depose(testbed, PriorLoad.BUSY, true))
        .anyMatch(violation -> violation.contains("had already been acknowledged"));
  }

  private static List<String> depose(Testbed testbed, PriorLoad prior, boolean localReads)
      throws InterruptedException {
    LocalCluster cluster = testbed.cluster();
    cluster.awaitServing();
    try (PinnedLoad load = new PinnedLoad(testbed)) {
      if (prior == PriorLoad.BUSY) {
        load.startClients(INTERVAL, localReads);
        Await.until("the first writes", TIMEOUT, () -> load.writeTimes().size() >= 20);
      }
      if (prior != PriorLoad.SILENT) {
        openSession(cluster, load, prior == PriorLoad.BUSY ? INTERVAL : Duration.ofSeconds(1));
      }
      int leader = cluster.awaitLeader(TIMEOUT);
      TimeUnit.SECONDS.sleep(prior == PriorLoad.BUSY ? 1 : 5); // The length of the prior load.

      testbed.machine(cluster.id(leader)).isolate();
      long cut = System.nanoTime();
      if (prior != PriorLoad.BUSY) {
        load.startClients(INTERVAL, localReads);
      }
      load.startSession(leader, INTERVAL);
      Supplier<DeposedLeaderChecker> untilNow =
          () -> new DeposedLeaderChecker(cluster.id(leader), cut, System.nanoTime());
      await("a successor, and requests to the old leader")
          .atMost(TIMEOUT)
          .during(Duration.ofSeconds(2))
          .until(() -> isConclusive(untilNow.get(), load.acknowledgements));
      return untilNow.get().violations(load.acknowledgements.responses());
    } finally {
      testbed.machines().heal();
    }
  }

  /** On a busy machine, the leader may change before the session has opened. */
  private static void openSession(LocalCluster cluster, PinnedLoad load, Duration interval)
      throws InterruptedException {
    for (int attempt = 0; attempt < 10; attempt++) {
      RawSession session = load.startSession(cluster.awaitLeader(TIMEOUT), interval);
      Await.until("the session to open", TIMEOUT, () -> session.isOpen() || session.hasEnded());
      if (session.isOpen()) {
        return;
      }
    }
    throw new AssertionError("no leader has opened a session");
  }

  private static boolean isConclusive(DeposedLeaderChecker checker, Acknowledgements seen) {
    return checker.firstCommandElsewhere(seen.responses()).isPresent()
        && checker.countSentDuringPartition(seen.requests(), Kind.READ) >= 50
        && checker.countSentDuringPartition(seen.requests(), Kind.COMMAND) >= 20
        && checker.countSentDuringPartition(seen.requests(), Kind.KEEPALIVE) >= 1;
  }
}
