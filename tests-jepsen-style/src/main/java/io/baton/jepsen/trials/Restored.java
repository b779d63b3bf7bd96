package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Console;
import io.baton.jepsen.cluster.Hold;
import io.baton.jepsen.cluster.LocalCluster;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Disks are lost and copied back under members that run on, and write to a fenced register. */
final class Restored {
  private static final String PAGE = "operations/disaster-recovery.md";
  private static final long MAX_TTL_MILLIS = 8_000;
  private static final long ALLOWED_MILLIS = MAX_TTL_MILLIS + 5_000;

  private final Stage stage;
  private final LocalCluster cluster;
  private final Console console;
  private final Transcript transcript;

  private Restored(Stage stage, Transcript transcript) {
    this.stage = stage;
    this.cluster = stage.cluster();
    this.console = Console.of(cluster);
    this.transcript = transcript;
  }

  static Experiment experiment() {
    return (options, out) -> {
      Transcript transcript = new Transcript(out);
      ClusterPlan plan = ClusterPlan.of(3).withFlags("--lease.max-ttl=" + MAX_TTL_MILLIS + "ms");
      try (Stage stage =
          Stage.open(
              Setting.activePassive(options.ttl()), plan, System.getProperty("java.class.path"))) {
        new Restored(stage, transcript).run();
      }
      return transcript.conclude("restored");
    };
  }

  private void run() throws InterruptedException {
    try {
      allAreLost();
      twoAreLost();
      allAreCopiedBack();
      Replaced.replace(cluster, 0, cluster.plan());
      Set<String> groups = groups();
      Await.until(
          "a coordinator that came later to have all groups",
          Stage.PATIENCE,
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
    expect(Set.of(Stage.GROUP));
  }

  private void twoAreLost() throws InterruptedException {
    Writer writer = new Writer("w", cluster.endpoints(), transcript);
    try (writer) {
      Await.until("some groups", Stage.PATIENCE, () -> writer.acknowledged().size() > 50);
      cluster.kill9(0);
      int before = writer.acknowledged().size();
      Await.until("more groups", Stage.PATIENCE, () -> writer.acknowledged().size() > before + 20);
    }
    long highest = stage.status().getRevision();
    killAll();
    console.type("rm -r n2 n3");
    long kept = recover();
    comeBack("two disks lost", highest);
    Set<String> promised = new TreeSet<>(Set.of(Stage.GROUP));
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
        "of %d new groups the dry run left %d", writer.acknowledged().size(), promised.size() - 1);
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
        "the agents to tell", Stage.PATIENCE, () -> stage.status().getGroupsOfOldCopy() > 0);
    transcript.say("%s", console.type("baton status | grep 'older copy'"));
    killAll();
    var unused = recover();
    comeBack("all directories copied back", highest);
  }

  /** No agent is left to tell. */
  private void twoAreCopiedBack() throws InterruptedException {
    stage.members().forEach(StageMember::kill9);
    killAll();
    console.type("cp -a n2 n3 copy");
    IntStream.of(1, 2, 3).forEach(cluster::start);
    IntStream.range(0, 50).forEach(i -> stage.createGroup("later-" + i));
    long revision = stage.status().getRevision();
    Await.until(
        "n4 to know them",
        Stage.PATIENCE,
        () ->
            cluster.localStatus(3).filter(status -> status.getRevision() >= revision).isPresent());
    IntStream.of(1, 2).forEach(cluster::kill9);
    Hold away = cluster.hold(3);
    console.type("rm -r n2 n3; mv copy/* .");
    IntStream.of(1, 2).forEach(cluster::start);
    cluster.awaitLeader(Stage.PATIENCE);
    away.release();
    Await.until(
        "n4 to tell, or to bring back what it has",
        Stage.PATIENCE,
        () -> stage.status().getGroupsOfOldCopy() > 0 || groups().contains("later-49"));
    transcript.say(
        "two directories copied back: %s",
        stage.status().getGroupsOfOldCopy() > 0
            ? "the third has told"
            : "the third leads, and has brought everything back");
  }

  /** Has epochs granted that no copy knows; returns the revision. */
  private long moveOn() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      stage.operator().switchover(0, stage.standbys().get(0)).run();
      stage.settle();
    }
    return stage.status().getRevision();
  }

  /**
   * From the first coordinator's disk; the revision up to which its dry run says that nothing is
   * lost.
   */
  private long recover() throws InterruptedException {
    String said = Console.at(cluster, 0).follow(PAGE, "One disk is left");
    transcript.say("%s", said.substring(0, said.indexOf("Nothing was changed")));
    restore("recovered.backup", 1, 2);
    return Long.parseLong(said.replaceFirst("(?s).*?every change after revision (\\d+).*", "$1"));
  }

  private void restore(String file, int... indices) throws InterruptedException {
    for (int index : indices) {
      Console.at(cluster, index)
          .type(console.lines(PAGE, "All disks are lost").replace("prod.backup", file));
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
        "%s: active %d ms after the coordinators' processes were started (longest TTL %d ms), epoch %d after revision %d",
        after, millis, MAX_TTL_MILLIS, epoch, highest);
    if (epoch <= highest || millis < MAX_TTL_MILLIS || millis > ALLOWED_MILLIS) {
      transcript.broken("%s: the epoch is too low, or it came too early or too late", after);
    }
  }

  private void expect(Set<String> promised) {
    if (!groups().equals(promised)) {
      transcript.broken("the groups are %s instead of %s", groups(), promised);
    }
  }

  private Set<String> groups() {
    try (Commands commands = new Commands(cluster.endpoints())) {
      return commands.groups().keySet();
    }
  }

  private void killAll() {
    IntStream.range(0, cluster.size()).filter(cluster::isRunning).forEach(cluster::kill9);
  }
}
