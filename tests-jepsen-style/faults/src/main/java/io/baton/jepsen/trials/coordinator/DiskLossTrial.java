package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.ReplicaComparison;
import io.baton.jepsen.trials.TrialLog;
import io.baton.operator.internal.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Wipes the disks of coordinators, and brings old disks back. An empty or replaced directory must
 * never complete a majority, a coordinator that has rejoined must count as a voter, and no
 * acknowledged command may be lost.
 */
public final class DiskLossTrial {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int COMMANDS = 50;

  /** Covers many election timeouts, and several of the leader's polls for empty directories. */
  private static final Duration OBSERVATION = Duration.ofSeconds(7);

  private static final String WAITING = "lost its disk";
  private static final String REPLACED = "has been replaced";

  private final LocalCluster cluster;
  private final OperatorShell shell;
  private final TrialLog log;
  private final Map<String, Long> acknowledged = new TreeMap<>();

  private DiskLossTrial(LocalCluster cluster, TrialLog log) {
    this.cluster = cluster;
    this.shell = OperatorShell.of(cluster);
    this.log = log;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3))) {
        try {
          new DiskLossTrial(cluster, log).run();
        } catch (IllegalStateException | CommandFailure failure) {
          log.recordViolation("%s", String.valueOf(failure.getMessage()));
        }
        if (log.violationCount() > 0) {
          cluster.keepFiles();
          log.print("the logs are in %s", cluster.directory());
        }
      }
      return log.finish("wipe");
    };
  }

  private void run() throws InterruptedException {
    emptyDirectoryCompletesNoMajority();
    rejoinByCommand();
    oldDiskCompletesNoMajority();
    leaderRejoinsAutomatically();
    learnerLosesItsDisk();
    twoLostDisksNeedRecovery();
  }

  private void emptyDirectoryCompletesNoMajority() throws InterruptedException {
    cluster.kill9(1);
    createGroups("unknown-to-n2");
    cluster.kill9(0);
    cluster.kill9(2);
    shell.run("mv n1 n1-old");
    cluster.start(1);
    startEmpty(0, true);
    expectNoService("n1 is empty, n3 is down, and n2 lacks acknowledged commands");
  }

  private void rejoinByCommand() throws InterruptedException {
    cluster.kill9(0);
    cluster.start(2);
    startEmpty(0, false);
    createGroups("without-n1");
    expectNever("n1 rejoined without a command", () -> knowsLeader(0));

    long start = System.nanoTime();
    shell.run("baton coordinator rejoin n1 --timeout 90s");
    log.print("n1 rejoined by command in %.1f s", secondsSince(start));
    checkReplicas();
    cluster.kill9(2);
    createGroups("with-new-n1");
    log.print("with n3 down, the new disk of n1 completes a majority");
  }

  /** Runs while n3 is down and lacks acknowledged commands, so its election would lose them. */
  private void oldDiskCompletesNoMajority() throws InterruptedException {
    cluster.kill9(0);
    cluster.kill9(1);
    shell.run("mv n1 n1-new; mv n1-old n1");
    cluster.start(0);
    cluster.start(2);
    Await.until("n3 to respond", TIMEOUT, () -> cluster.localStatus(2).isPresent());
    expectNoService("n1 has its old disk, n2 is down, and n3 lacks acknowledged commands");

    cluster.start(1);
    Await.until("n1 to exit", TIMEOUT, () -> !cluster.isRunning(0));
    int status = cluster.status(0).orElseThrow();
    log.print("  n1 exited with status %d: %s", status, LogFiles.lastLine(cluster.log(0)));
    if (status == 0 || cluster.countInLog(0, REPLACED) == 0) {
      log.recordViolation("n1 did not report that its directory has been replaced");
    }
    shell.run("rm -r n1; mv n1-new n1");
    cluster.start(0);
    checkReplicas();
  }

  private void leaderRejoinsAutomatically() throws InterruptedException {
    makeLeader(0);
    cluster.kill9(0);
    shell.run("rm -r n1");
    long start = System.nanoTime();
    cluster.configure(0, List.of("--node.auto-rejoin=true"));
    cluster.start(0);
    awaitRegistrationWhileWriting(0);
    log.print("the leader n1 was wiped, and rejoined by itself in %.1f s", secondsSince(start));
    checkReplicas();
  }

  /** A busy leader must give up on a learner that is gone, or no later disk could rejoin. */
  private void learnerLosesItsDisk() throws InterruptedException {
    makeLeader(0);
    cluster.kill9(1);
    shell.run("rm -r n2");
    startEmpty(1, true);
    Await.until("n2 to be admitted", TIMEOUT, () -> marker(1).contains("phase=MEMBER"));
    cluster.kill9(1);
    shell.run("rm -r n2");
    long start = System.nanoTime();
    cluster.start(1);
    awaitRegistrationWhileWriting(1);
    log.print("n2 was wiped again during its rejoin, and rejoined in %.1f s", secondsSince(start));
    checkReplicas();
  }

  private void twoLostDisksNeedRecovery() throws InterruptedException {
    makeLeader(0);
    cluster.kill9(1);
    cluster.kill9(2);
    shell.run("rm -r n2 n3");
    startEmpty(1, true);
    startEmpty(2, true);
    expectNoService("n2 and n3 are empty, and have node.auto-rejoin set");
    shell.run("if baton coordinator rejoin n2 --timeout 5s; then exit 1; fi");

    IntStream.range(0, 3).forEach(cluster::kill9);
    OperatorShell.at(cluster, 0).run("baton recover --config baton.yaml --yes");
    for (int index : List.of(1, 2)) {
      OperatorShell.at(cluster, index)
          .run("baton snapshot restore recovered.backup --config baton.yaml --yes");
    }
    cluster.startAll();
    cluster.awaitServing();
    createGroups("recovered");
    log.print("after baton recover, the cluster serves again");
    checkReplicas();
  }

  private void awaitRegistrationWhileWriting(int index) throws InterruptedException {
    try (AdminClient admin = new AdminClient(cluster.endpoints())) {
      Await.value(
          cluster.id(index) + " to rejoin by itself",
          TIMEOUT,
          Duration.ofMillis(100),
          () -> {
            String group = "during-rejoin-" + acknowledged.size();
            acknowledged.put(group, admin.create(group, 5_000));
            return admin.events(0).stream()
                .filter(event -> event.getType().equals("COORDINATOR_REGISTERED"))
                .filter(event -> marker(index).contains(event.getDetailsOrThrow("directory")))
                .findAny();
          });
    }
  }

  /** Returns the text of a data directory's marker, or an empty string if it has none yet. */
  private String marker(int index) {
    Path file = cluster.dataDirectory(index).resolve("baton.marker");
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void makeLeader(int index) throws InterruptedException {
    if (cluster.awaitLeader(TIMEOUT) != index) {
      shell.run("baton coordinator transfer --timeout 90s --to " + cluster.id(index));
    }
  }

  /** Starts a coordinator without data, and waits until it reports that it has to rejoin. */
  private void startEmpty(int index, boolean autoRejoin) throws InterruptedException {
    long reports = cluster.countInLog(index, WAITING);
    cluster.configure(index, List.of("--node.auto-rejoin=" + autoRejoin));
    cluster.start(index);
    Await.until(
        cluster.id(index) + " to report that it " + WAITING,
        TIMEOUT,
        () -> cluster.countInLog(index, WAITING) > reports);
  }

  private void expectNoService(String situation) throws InterruptedException {
    expectNever(
        "the cluster served a request although " + situation,
        () -> IntStream.range(0, 3).anyMatch(cluster::confirmsLeadership));
    log.print("%s: the cluster refuses to serve", situation);
  }

  private static void expectNever(String violation, BooleanSupplier condition)
      throws InterruptedException {
    long end = System.nanoTime() + OBSERVATION.toNanos();
    do {
      TimeUnit.MILLISECONDS.sleep(100);
      if (condition.getAsBoolean()) {
        throw new IllegalStateException(violation);
      }
    } while (System.nanoTime() - end < 0);
  }

  private boolean knowsLeader(int index) {
    return cluster.localStatus(index).filter(status -> !status.getLeaderId().isEmpty()).isPresent();
  }

  private void createGroups(String prefix) {
    try (AdminClient admin = new AdminClient(cluster.endpoints())) {
      for (int i = 0; i < COMMANDS; i++) {
        acknowledged.put(prefix + "-" + i, admin.create(prefix + "-" + i, 5_000));
      }
    }
  }

  /** Checks that all coordinators have the same state, which has every acknowledged command. */
  private void checkReplicas() throws InterruptedException {
    cluster.awaitServing();
    ReplicaComparison.compare(cluster, List.of(0, 1, 2), TIMEOUT, log);
    try (AdminClient admin = new AdminClient(cluster.endpoints())) {
      var present = admin.groups();
      acknowledged.forEach(
          (group, revision) -> {
            if (!present.containsKey(group)
                || present.get(group).getCreatedRevision() != revision.longValue()) {
              log.recordViolation(
                  "group %s, acknowledged at revision %d, is missing", group, revision);
            }
          });
    }
    log.print("  %d acknowledged commands checked", acknowledged.size());
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
