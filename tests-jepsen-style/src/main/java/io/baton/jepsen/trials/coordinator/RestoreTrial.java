package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.cluster.ProcessSuspension;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.RetryingAdminClient;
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
  private static final long ALLOWED_MILLIS = MAX_TTL_MILLIS + 5_000;

  private final TrialCluster stage;
  private final LocalCluster cluster;
  private final OperatorShell console;
  private final TrialLog transcript;

  private RestoreTrial(TrialCluster stage, TrialLog transcript) {
    this.stage = stage;
    this.cluster = stage.cluster();
    this.console = OperatorShell.of(cluster);
    this.transcript = transcript;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog transcript = new TrialLog(out);
      ClusterPlan plan = ClusterPlan.of(3).withFlags("--lease.max-ttl=" + MAX_TTL_MILLIS + "ms");
      try (TrialCluster stage =
          TrialCluster.open(
              ClusterSetup.activePassive(options.ttl()),
              plan,
              System.getProperty("java.class.path"))) {
        new RestoreTrial(stage, transcript).run();
      }
      return transcript.conclude("restored");
    };
  }

  private void run() throws InterruptedException {
    try {
      allAreLost();
      twoAreLost();
      allAreCopiedBack();
      ReplacementTrial.replace(cluster, 0, cluster.plan());
      Set<String> groups = groups();
      Await.until(
          "the new coordinator to have all groups",
          TrialCluster.PATIENCE,
          () ->
              cluster
                  .localStatus(3)
                  .filter(status -> status.getGroupsCount() == groups.size())
                  .isPresent());
      transcript.broken(stage.broken());
      twoAreCopiedBack();
    } catch (RuntimeException e) {
      stage.keepFiles();
      throw e;
    }
  }

  private void allAreLost() throws InterruptedException {
    console.follow(PAGE, "Backups");
    stage.createGroup("unsaved");
    long highest = moveOn();
    killAll();
    console.type("rm -r n1 n2 n3");
    restore("prod.backup", 0, 1, 2);
    comeBack("all disks lost", highest);
    expect(Set.of(TrialCluster.GROUP));
  }

  private void twoAreLost() throws InterruptedException {
    GroupWriter writer = new GroupWriter("w", cluster.endpoints(), transcript);
    try (writer) {
      Await.until(
          "50 groups to be created",
          TrialCluster.PATIENCE,
          () -> writer.acknowledged().size() > 50);
      cluster.kill9(0);
      int before = writer.acknowledged().size();
      Await.until(
          "20 more groups to be created",
          TrialCluster.PATIENCE,
          () -> writer.acknowledged().size() > before + 20);
    }
    long highest = stage.status().getRevision();
    killAll();
    console.type("rm -r n2 n3");
    long kept = recover();
    comeBack("two disks lost", highest);
    Set<String> promised = new TreeSet<>(Set.of(TrialCluster.GROUP));
    writer
        .acknowledged()
        .forEach(
            (group, revision) -> {
              if (revision <= kept) {
                promised.add(group);
              }
            });
    expect(promised);
    transcript.say(
        "of %d new groups, the dry run predicted that %d survive",
        writer.acknowledged().size(), promised.size() - 1);
  }

  private void allAreCopiedBack() throws InterruptedException {
    killAll();
    console.type("mkdir copy; cp -a n1 n2 n3 copy");
    stage.settle();
    long highest = moveOn();
    killAll();
    console.type("rm -r n1 n2 n3 recovered.backup; mv copy/* .");
    cluster.startAll();
    Await.until(
        "the agents to reveal the rollback",
        TrialCluster.PATIENCE,
        () -> stage.status().getGroupsOfOldCopy() > 0);
    transcript.say("%s", console.type("baton status | grep 'older copy'"));
    killAll();
    var unused = recover();
    comeBack("all directories rolled back", highest);
  }

  /** Rolls back two data directories when no agent is left that could reveal the rollback. */
  private void twoAreCopiedBack() throws InterruptedException {
    stage.members().forEach(TrialMember::kill9);
    killAll();
    console.type("cp -a n2 n3 copy");
    IntStream.of(1, 2, 3).forEach(cluster::start);
    IntStream.range(0, 50).forEach(i -> stage.createGroup("later-" + i));
    long revision = stage.status().getRevision();
    Await.until(
        "n4 to apply the new groups",
        TrialCluster.PATIENCE,
        () ->
            cluster.localStatus(3).filter(status -> status.getRevision() >= revision).isPresent());
    IntStream.of(1, 2).forEach(cluster::kill9);
    ProcessSuspension away = cluster.hold(3);
    console.type("rm -r n2 n3; mv copy/* .");
    IntStream.of(1, 2).forEach(cluster::start);
    cluster.awaitLeader(TrialCluster.PATIENCE);
    away.release();
    Await.until(
        "n4 to reveal the rollback, or to restore the lost changes",
        TrialCluster.PATIENCE,
        () -> stage.status().getGroupsOfOldCopy() > 0 || groups().contains("later-49"));
    transcript.say(
        "two directories rolled back: %s",
        stage.status().getGroupsOfOldCopy() > 0
            ? "the third coordinator revealed the rollback"
            : "the third coordinator became the leader and restored all changes");
  }

  /**
   * Runs switchovers to grant epochs that are in no backup or copy, and returns the resulting
   * revision.
   */
  private long moveOn() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      stage.operator().switchover(0, stage.standbys().get(0)).run();
      stage.settle();
    }
    return stage.status().getRevision();
  }

  /**
   * Recovers the cluster from the first coordinator's disk. Returns the revision up to which the
   * dry run reports that nothing is lost.
   */
  private long recover() throws InterruptedException {
    String said = OperatorShell.at(cluster, 0).follow(PAGE, "Recovering from the last disk");
    transcript.say("%s", said.substring(0, said.indexOf("Nothing was changed")));
    restore("recovered.backup", 1, 2);
    return Long.parseLong(said.replaceFirst("(?s).*?all changes after revision (\\d+).*", "$1"));
  }

  private void restore(String file, int... indices) throws InterruptedException {
    for (int index : indices) {
      OperatorShell.at(cluster, index)
          .type(console.lines(PAGE, "Restoring from a backup").replace("prod.backup", file));
    }
  }

  private void comeBack(String after, long highest) throws InterruptedException {
    long started = System.nanoTime();
    cluster.startAll();
    long millis =
        TimeUnit.NANOSECONDS.toMillis(stage.awaitActivation(stage.members(), started) - started);
    stage.settle();
    long epoch = stage.group().getLeases(0).getEpoch();
    transcript.say(
        "%s: a member was active %d ms after the coordinators were started (maximum TTL %d ms),"
            + " with epoch %d after revision %d",
        after, millis, MAX_TTL_MILLIS, epoch, highest);
    if (epoch <= highest || millis < MAX_TTL_MILLIS || millis > ALLOWED_MILLIS) {
      transcript.broken(
          "%s: the epoch is too low, or the lease was granted too early or too late", after);
    }
  }

  private void expect(Set<String> promised) {
    if (!groups().equals(promised)) {
      transcript.broken("the groups are %s instead of %s", groups(), promised);
    }
  }

  private Set<String> groups() {
    try (RetryingAdminClient commands = new RetryingAdminClient(cluster.endpoints())) {
      return commands.groups().keySet();
    }
  }

  private void killAll() {
    IntStream.range(0, cluster.size()).filter(cluster::isRunning).forEach(cluster::kill9);
  }
}
