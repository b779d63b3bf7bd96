package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.load.GroupWriter;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Deletes and rolls back the coordinators' data directories, and recovers the cluster as the manual
 * describes. The members keep running throughout, and write to a fenced register.
 */
public final class RestoreTrial {
  private static final String PAGE = "operations/disaster-recovery.md";
  private static final long MAX_TTL_MILLIS = 8_000;

  private final TrialCluster trialCluster;
  private final LocalCluster cluster;
  private final OperatorShell shell;
  private final TrialLog log;

  private RestoreTrial(TrialCluster trialCluster, TrialLog log) {
    this.trialCluster = trialCluster;
    this.cluster = trialCluster.cluster();
    this.shell = OperatorShell.of(cluster);
    this.log = log;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      ClusterPlan plan = ClusterPlan.of(3).withFlags("--lease.max-ttl=" + MAX_TTL_MILLIS + "ms");
      try (TrialCluster trialCluster =
          TrialCluster.open(
              ClusterSetup.activePassive(options.ttl()),
              plan,
              System.getProperty("java.class.path"))) {
        new RestoreTrial(trialCluster, log).run();
      }
      return log.finish("restored");
    };
  }

  private void run() throws InterruptedException {
    try {
      loseAllDisks();
      loseTwoDisks();
      rollBackAllDirectories();
      ReplacementTrial.replace(cluster, 0, cluster.plan());
      Set<String> groups = groups();
      Await.until(
          "the new coordinator to have all groups",
          TrialCluster.TIMEOUT,
          () ->
              cluster
                  .localStatus(3)
                  .filter(status -> status.getGroupsCount() == groups.size())
                  .isPresent());
      log.recordViolation(trialCluster.violations());
      rollBackTwoDirectories();
    } catch (RuntimeException e) {
      trialCluster.keepFiles();
      throw e;
    }
  }

  private void loseAllDisks() throws InterruptedException {
    shell.runFromManual(PAGE, "Backups");
    trialCluster.createGroup("unsaved");
    long highest = advanceEpochs();
    killAll();
    shell.run("rm -r n1 n2 n3");
    restore("prod.backup", 0, 1, 2);
    startAndCheck("all disks lost", highest);
    expectGroups(Set.of(TrialCluster.GROUP));
  }

  private void loseTwoDisks() throws InterruptedException {
    GroupWriter writer = new GroupWriter("w", cluster.endpoints(), log);
    try (writer) {
      Await.until(
          "50 groups to be created", TrialCluster.TIMEOUT, () -> writer.acknowledged().size() > 50);
      cluster.kill9(0);
      int before = writer.acknowledged().size();
      Await.until(
          "20 more groups to be created",
          TrialCluster.TIMEOUT,
          () -> writer.acknowledged().size() > before + 20);
    }
    long highest = trialCluster.status().getRevision();
    killAll();
    shell.run("rm -r n2 n3");
    long recoveredRevision = recover();
    startAndCheck("two disks lost", highest);
    Set<String> expected = new TreeSet<>(Set.of(TrialCluster.GROUP));
    writer
        .acknowledged()
        .forEach(
            (group, revision) -> {
              if (revision <= recoveredRevision) {
                expected.add(group);
              }
            });
    expectGroups(expected);
    log.print(
        "of %d new groups, the dry run predicted that %d survive",
        writer.acknowledged().size(), expected.size() - 1);
  }

  private void rollBackAllDirectories() throws InterruptedException {
    killAll();
    shell.run("mkdir copy; cp -a n1 n2 n3 copy");
    trialCluster.restartAndAwaitRecovery();
    long highest = advanceEpochs();
    killAll();
    shell.run("rm -r n1 n2 n3 recovered.backup; mv copy/* .");
    cluster.startAll();
    Await.until(
        "the agents to reveal the rollback",
        TrialCluster.TIMEOUT,
        () -> trialCluster.status().getGroupsOfOldCopy() > 0);
    log.print("%s", shell.run("baton status | grep 'older copy'"));
    killAll();
    var unused = recover();
    startAndCheck("all directories rolled back", highest);
  }

  /** Rolls back two data directories when no agent is left that could reveal the rollback. */
  private void rollBackTwoDirectories() throws InterruptedException {
    trialCluster.members().forEach(TrialMember::kill9);
    killAll();
    shell.run("cp -a n2 n3 copy");
    IntStream.of(1, 2, 3).forEach(cluster::start);
    IntStream.range(0, 50).forEach(i -> trialCluster.createGroup("later-" + i));
    long revision = trialCluster.status().getRevision();
    Await.until(
        "n4 to apply the new groups",
        TrialCluster.TIMEOUT,
        () ->
            cluster.localStatus(3).filter(status -> status.getRevision() >= revision).isPresent());
    IntStream.of(1, 2).forEach(cluster::kill9);
    ProcessSuspension suspension = cluster.freeze(3);
    shell.run("rm -r n2 n3; mv copy/* .");
    IntStream.of(1, 2).forEach(cluster::start);
    cluster.awaitLeader(TrialCluster.TIMEOUT);
    suspension.release();
    Await.until(
        "n4 to reveal the rollback, or to restore the lost changes",
        TrialCluster.TIMEOUT,
        () -> trialCluster.status().getGroupsOfOldCopy() > 0 || groups().contains("later-49"));
    log.print(
        "two directories rolled back: %s",
        trialCluster.status().getGroupsOfOldCopy() > 0
            ? "the third coordinator revealed the rollback"
            : "the third coordinator became the leader and restored all changes");
  }

  /**
   * Runs switchovers to grant epochs that are in no backup or copy, and returns the resulting
   * revision.
   */
  private long advanceEpochs() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      trialCluster.operator().switchover(0, trialCluster.standbys().get(0)).run();
      trialCluster.restartAndAwaitRecovery();
    }
    return trialCluster.status().getRevision();
  }

  /**
   * Recovers the cluster from the first coordinator's disk. Returns the revision up to which the
   * dry run reports that nothing is lost.
   */
  private long recover() throws InterruptedException {
    String output =
        OperatorShell.at(cluster, 0).runFromManual(PAGE, "Recovering from the last disk");
    log.print("%s", output.substring(0, output.indexOf("Nothing was changed")));
    restore("recovered.backup", 1, 2);
    return Long.parseLong(output.replaceFirst("(?s).*?all changes after revision (\\d+).*", "$1"));
  }

  private void restore(String file, int... indices) throws InterruptedException {
    for (int index : indices) {
      OperatorShell.at(cluster, index)
          .run(shell.lines(PAGE, "Restoring from a backup").replace("prod.backup", file));
    }
  }

  private void startAndCheck(String scenario, long highest) throws InterruptedException {
    long started = System.nanoTime();
    cluster.startAll();
    cluster.awaitServing();
    long startupMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started);
    long millis =
        TimeUnit.NANOSECONDS.toMillis(
            trialCluster.awaitActivation(trialCluster.members(), started) - started);
    trialCluster.restartAndAwaitRecovery();
    long epoch = trialCluster.group().getLeases(0).getEpoch();
    log.print(
        "%s: a member was active %d ms after the coordinators were started (maximum TTL %d ms),"
            + " with epoch %d after revision %d",
        scenario, millis, MAX_TTL_MILLIS, epoch, highest);
    // The upper bound excludes the startup, whose duration depends on the machine.
    boolean late = millis - startupMillis > TimeBounds.MAX_FAILOVER_TTLS * MAX_TTL_MILLIS;
    if (epoch <= highest || millis < MAX_TTL_MILLIS || late) {
      log.recordViolation(
          "%s: the epoch is too low, or the lease was granted too early or too late", scenario);
    }
  }

  private void expectGroups(Set<String> expected) {
    if (!groups().equals(expected)) {
      log.recordViolation("the groups are %s instead of %s", groups(), expected);
    }
  }

  private Set<String> groups() {
    try (AdminClient adminClient = new AdminClient(cluster.endpoints())) {
      return adminClient.groups().keySet();
    }
  }

  private void killAll() {
    IntStream.range(0, cluster.size()).filter(cluster::isRunning).forEach(cluster::kill9);
  }
}
