package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.health.internal.ReplicaFacts;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.Replica;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The problems of a group's replicated data. A group without replication has none. */
final class ReplicationRules {

  private static final Remedy CHECK_LOG = Remedy.advice("fix the cause; its log has the details");

  private ReplicationRules() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> all) {
    Consumer<Problem> found =
        each -> {
          String text = group.name() + ": " + each.text();
          all.accept(group.problem(each.code(), each.subject(), text, each.remedy()));
        };
    GroupReplication replication = group.group().getReplication();
    if (!GroupHealth.activeLeases(group.group()).isEmpty()) {
      checkInSync(group, replication).ifPresent(found);
      checkStandbys(group, replication, found);
    }
    replication.getReplicasList().forEach(copy -> checkReported(group, copy, found));
    new TreeMap<>(replication.getWarningsWithoutCopyMap())
        .forEach((member, warning) -> found.accept(warning(group, member, warning)));
  }

  private static Optional<Problem> checkInSync(GroupFacts group, GroupReplication replication) {
    if (!ReplicaFacts.isSynchronous(replication)) {
      return Optional.empty();
    }
    List<Replica> inSync =
        ReplicaFacts.standbys(replication).stream().filter(Replica::getInSync).toList();
    // The set never shrinks below the minimum, so a member may be in it and confirm nothing.
    long confirming = 1 + inSync.stream().filter(Replica::getFollowing).count();
    int minimum = ReplicaFacts.minInSync(group.group());
    if (confirming < minimum) {
      return Optional.of(
          group.problem(
              ProblemCode.WRITES_BLOCKED,
              "",
              "writes are blocked: min-in-sync is %d, but only %d %s in sync and connected"
                  .formatted(minimum, confirming, confirming == 1 ? "copy is" : "copies are"),
              new Remedy(
                  "bring a standby back, or accept fewer copies",
                  group.command("group set") + " --min-in-sync " + confirming)));
    }
    return inSync.isEmpty()
        ? Optional.of(
            group.problem(
                ProblemCode.NO_STANDBY_IN_SYNC,
                "",
                "no standby is in sync, so new writes may exist only on "
                    + replication.getPrimary(),
                Remedy.advice("start a standby, and let it catch up")))
        : Optional.empty();
  }

  private static void checkStandbys(
      GroupFacts group, GroupReplication replication, Consumer<Problem> found) {
    String primary = replication.getPrimary();
    for (Replica copy : replication.getReplicasList()) {
      String member = copy.getMember();
      if (member.equals(primary)) {
        continue;
      }
      if (copy.getPresent() && !copy.getFollowing()) {
        String text = member + " does not replicate from " + primary;
        found.accept(group.problem(ProblemCode.NOT_FOLLOWING, member, text, CHECK_LOG));
      } else if (!copy.getPresent() && !copy.getExpired()) {
        String text =
            "%s is absent, and %s may retain its log for it%s"
                .formatted(member, primary, copy.hasLag() ? " (lag " + copy.getLag() + ")" : "");
        // A member of the in-sync set cannot be forgotten.
        Remedy remedy =
            copy.getInSync()
                ? Remedy.advice("start it again")
                : new Remedy("start it again, or", group.command("forget") + " " + member);
        found.accept(group.problem(ProblemCode.LOG_RETAINED, member, text, remedy));
      }
    }
  }

  private static Problem warning(GroupFacts group, String member, String text) {
    return group.problem(
        ProblemCode.SERVICE_WARNING,
        member,
        member + " reports: " + text,
        Remedy.advice("fix the cause; the warning then ends by itself"));
  }

  private static void checkReported(GroupFacts group, Replica copy, Consumer<Problem> found) {
    String member = copy.getMember();
    if (!copy.getReplayProblem().isEmpty()) {
      String lag = copy.hasAppliedLag() ? " (applied lag " + copy.getAppliedLag() + ")" : "";
      String text = member + " does not apply its log" + lag + ": " + copy.getReplayProblem();
      Remedy remedy =
          Remedy.advice("check its log. A failover to it would first wait for the replay");
      found.accept(group.problem(ProblemCode.REPLAY_STOPPED, member, text, remedy));
    }
    if (!copy.getWarning().isEmpty()) {
      found.accept(warning(group, member, copy.getWarning()));
    }
    if (!copy.getRestartReason().isEmpty()) {
      String text = member + " needs a restart: " + copy.getRestartReason();
      Remedy restart = Remedy.command(group.command("restart"));
      found.accept(group.problem(ProblemCode.RESTART_NEEDED, member, text, restart));
    }
  }
}
