package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.net.ProxyNetwork;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.jepsen.trials.load.OpenLoopLoad;
import io.baton.jepsen.workload.AcknowledgedResponse;
import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import io.baton.jepsen.workload.Acknowledgements;
import io.baton.jepsen.workload.DeposedLeaderChecker;
import io.baton.jepsen.workload.PinnedClient;
import io.baton.jepsen.workload.RawSession;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Partitions the leader from its peers, but not from its clients. The deposed leader must not
 * acknowledge any request that was sent after the partition, and no client may read stale state.
 * This tests protocol rules 1 to 3, by which every response waits for a committed round.
 */
public final class DeposedLeaderTrial implements Experiment {
  private static final String GROUP = "trials";
  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);
  private static final long READ_MILLIS = 10;
  private static final long WRITE_MILLIS = 20;
  private static final long KEEPALIVE_MILLIS = 20;
  private static final int BUSY_SECONDS = 1;
  private static final int IDLE_SECONDS = 5;
  private static final int WATCHED_SECONDS = 2;

  /** The load before the partition. */
  private enum PriorLoad {
    /** Reads, commands and keepalives. */
    BUSY,
    /** One session with one keepalive per second. */
    QUIET,
    /** No load at all, so that there are not even empty rounds. */
    SILENT;

    static PriorLoad of(int trial) {
      return trial % 2 == 0 ? BUSY : trial % 4 == 1 ? QUIET : SILENT;
    }
  }

  private final boolean localReads;

  private DeposedLeaderTrial(boolean localReads) {
    this.localReads = localReads;
  }

  public static Experiment experiment() {
    return new DeposedLeaderTrial(false);
  }

  /**
   * Returns the experiment with local reads, which may be stale. It passes only if the trial
   * detects the stale reads.
   */
  public static Experiment selfCheck() {
    return (options, out) ->
        new DeposedLeaderTrial(true).run(options, out) == FAILED ? PASSED : FAILED;
  }

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    TrialLog log = new TrialLog(out);
    run(options.trials(), log);
    return log.finish("deposed");
  }

  private void run(int trials, TrialLog log) throws InterruptedException {
    Path directory = TemporaryDirectories.create("baton-cluster.");
    try (ProxyNetwork network = new ProxyNetwork(directory);
        LocalCluster cluster = LocalCluster.started(plan(network), directory);
        AdminClient adminClient = new AdminClient(cluster.harnessEndpoints())) {
      adminClient.create(GROUP, 5_000);
      for (int trial = 0; trial < trials; trial++) {
        runTrial(trial, cluster, network, log);
        if (log.violationCount() > 0) {
          cluster.keepFiles();
        }
      }
    }
  }

  private static ClusterPlan plan(TestNetwork network) {
    return ClusterPlan.of(3).withPlacement(ids -> ids.stream().map(network::coordinator).toList());
  }

  private void runTrial(int trial, LocalCluster cluster, TestNetwork network, TrialLog log)
      throws InterruptedException {
    PriorLoad priorLoad = PriorLoad.of(trial);
    int leader = awaitAgreement(cluster);
    String id = cluster.id(leader);
    Acknowledgements acknowledgements = new Acknowledgements();
    List<PinnedClient> clients = new ArrayList<>();
    for (int i = 0; i < cluster.size(); i++) {
      clients.add(
          new PinnedClient(cluster.id(i), cluster.channel(i), GROUP, localReads, acknowledgements));
    }
    DeposedLeaderChecker checker;
    try (OpenLoopLoad load = new OpenLoopLoad()) {
      if (priorLoad == PriorLoad.BUSY) {
        start(load, clients);
      }
      if (priorLoad != PriorLoad.SILENT) {
        RawSession session = new RawSession(id, cluster.channel(leader), acknowledgements);
        load.schedulePeriodically(
            priorLoad == PriorLoad.BUSY ? KEEPALIVE_MILLIS : 1_000, session::keepAlive);
        Await.until("the session to open", RECOVERY_TIMEOUT, session::isOpen);
      }
      TimeUnit.SECONDS.sleep(priorLoad == PriorLoad.BUSY ? BUSY_SECONDS : IDLE_SECONDS);

      network.partition(List.of(id), others(cluster, leader));
      long partitionNanos = System.nanoTime();
      if (priorLoad != PriorLoad.BUSY) {
        start(load, clients);
      }
      RawSession late = new RawSession(id, cluster.channel(leader), acknowledgements);
      load.schedulePeriodically(KEEPALIVE_MILLIS, late::keepAlive);
      checker = watch(id, partitionNanos, acknowledgements, log);
      network.heal();
    }
    awaitAgreement(cluster);
    report(trial, priorLoad, checker, acknowledgements, log);
  }

  private static List<String> others(LocalCluster cluster, int leader) {
    return IntStream.range(0, cluster.size())
        .filter(i -> i != leader)
        .mapToObj(cluster::id)
        .toList();
  }

  private static void start(OpenLoopLoad load, List<PinnedClient> clients) {
    for (PinnedClient client : clients) {
      load.schedulePeriodically(READ_MILLIS, client::read);
      load.schedulePeriodically(WRITE_MILLIS, client::write);
    }
  }

  /**
   * Waits until another coordinator has acknowledged a command, and then a little longer, while
   * clients keep sending requests to the old leader.
   */
  private static DeposedLeaderChecker watch(
      String id, long partitionNanos, Acknowledgements acknowledgements, TrialLog log)
      throws InterruptedException {
    DeposedLeaderChecker open =
        new DeposedLeaderChecker(
            id, partitionNanos, partitionNanos + ELECTION_TIMEOUT.multipliedBy(2).toNanos());
    try {
      Await.until(
          "a successor of " + id + " to acknowledge a command",
          ELECTION_TIMEOUT,
          () -> open.firstCommandElsewhere(acknowledgements.responses()).isPresent());
    } catch (IllegalStateException timeout) {
      log.recordViolation(
          "no successor of %s acknowledged a command within %s", id, ELECTION_TIMEOUT);
    }
    TimeUnit.SECONDS.sleep(WATCHED_SECONDS);
    return new DeposedLeaderChecker(id, partitionNanos, System.nanoTime());
  }

  private static void report(
      int trial,
      PriorLoad priorLoad,
      DeposedLeaderChecker checker,
      Acknowledgements acknowledgements,
      TrialLog log) {
    List<AcknowledgedResponse> responses = acknowledgements.responses();
    List<String> violations = checker.violations(responses);
    Optional<AcknowledgedResponse> elsewhere = checker.firstCommandElsewhere(responses);
    var requests = acknowledgements.requests();
    long reads = checker.countSentDuringPartition(requests, Kind.READ);
    long adminClient = checker.countSentDuringPartition(requests, Kind.COMMAND);
    long keepalives = checker.countSentDuringPartition(requests, Kind.KEEPALIVE);
    log.print(
        "trial %2d %-6s %s partitioned; %s acknowledged a command after %.0f ms; sent to %s"
            + " meanwhile: %d reads, %d commands, %d session messages; %d responses checked, %d"
            + " violations",
        trial + 1,
        priorLoad,
        checker.leader(),
        elsewhere.map(AcknowledgedResponse::node).orElse("no coordinator"),
        elsewhere.map(a -> checker.millisSinceCut(a.receivedNanos())).orElse(Double.NaN),
        checker.leader(),
        reads,
        adminClient,
        keepalives,
        responses.size(),
        violations.size());
    log.recordViolation(violations);
    if (reads < 50 || adminClient < 20 || keepalives < 1) {
      log.recordViolation("trial %d is inconclusive: too few requests were sent", trial + 1);
    }
  }

  /**
   * Blocks until all three coordinators report the same leader and that leader serves a read.
   * Returns the leader's index.
   */
  private static int awaitAgreement(LocalCluster cluster) throws InterruptedException {
    return Await.value(
        "all three coordinators to report the same leader",
        RECOVERY_TIMEOUT,
        () -> {
          OptionalInt leader = cluster.leader();
          if (leader.isEmpty()) {
            return Optional.empty();
          }
          for (int i = 0; i < cluster.size(); i++) {
            String named = cluster.localStatus(i).map(s -> s.getLeaderId()).orElse("");
            if (!named.equals(cluster.id(leader.getAsInt()))) {
              return Optional.empty();
            }
          }
          return Optional.of(leader.getAsInt());
        });
  }
}
