package io.baton.health;

import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.Replica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * A problem of a group's replicated data. The CLI, the status page and the metrics all display the
 * list that {@link #of} derives.
 *
 * @param text the description, without the group's name
 * @param command the command to try, or an empty string if the member's log is the next step
 */
public record ReplicationProblem(Kind kind, String text, String command) {
  /** The kinds of problems, the most severe first. */
  public enum Kind {
    /** Fewer copies than {@code min-in-sync} confirm writes. */
    WRITES_BLOCKED,
    /** A synchronous group acknowledges writes that only its primary has. */
    NO_STANDBY_IN_SYNC,
    /** A standby does not receive the primary's log. */
    NOT_FOLLOWING,
    /** A standby does not apply the log that it has. */
    REPLAY_STOPPED,
    /** A service reports a problem that needs an operator. */
    SERVICE_WARNING,
    /** The primary retains its log for an absent member. */
    LOG_RETAINED,
    /** A service needs a restart. */
    RESTART_NEEDED;

    /** Returns the stable name of the kind in metrics, such as {@code writes_blocked}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns a group's problems, the most severe first. */
  public static List<ReplicationProblem> of(Group group) {
    List<ReplicationProblem> problems = new ArrayList<>();
    if (!GroupHealth.activeLeases(group).isEmpty()) {
      addInSync(group, problems);
      addStandbys(group, problems);
    }
    for (Replica copy : group.getReplication().getReplicasList()) {
      addReported(group.getName(), copy, problems);
    }
    problems.sort(Comparator.comparing(ReplicationProblem::kind));
    return List.copyOf(problems);
  }

  private static void addInSync(Group group, List<ReplicationProblem> problems) {
    GroupReplication replication = group.getReplication();
    if (!ReplicationHealth.isSynchronous(replication)) {
      return;
    }
    List<Replica> inSync =
        ReplicationHealth.standbys(replication).stream().filter(Replica::getInSync).toList();
    // The set never shrinks below the minimum, so a member may be in it and confirm nothing.
    long confirming = 1 + inSync.stream().filter(Replica::getFollowing).count();
    int required = ReplicationHealth.minInSync(group);
    if (confirming < required) {
      String text =
          "writes are blocked: min-in-sync is %d, but only %d %s in sync and connected"
              .formatted(required, confirming, confirming == 1 ? "copy is" : "copies are");
      problems.add(new ReplicationProblem(Kind.WRITES_BLOCKED, text, explain(group)));
    } else if (inSync.isEmpty()) {
      String text =
          "no standby is in sync, so new writes may exist only on " + replication.getPrimary();
      problems.add(new ReplicationProblem(Kind.NO_STANDBY_IN_SYNC, text, explain(group)));
    }
  }

  private static void addStandbys(Group group, List<ReplicationProblem> problems) {
    String primary = group.getReplication().getPrimary();
    for (Replica standby : ReplicationHealth.standbys(group.getReplication())) {
      if (!standby.getFollowing()) {
        String text = standby.getMember() + " does not replicate from " + primary;
        problems.add(new ReplicationProblem(Kind.NOT_FOLLOWING, text, explain(group)));
      }
    }
    for (Replica absent : ReplicationHealth.retained(group.getReplication())) {
      String text =
          "%s is absent, and %s may retain its log for it (lag %s)"
              .formatted(
                  absent.getMember(), primary, absent.hasLag() ? absent.getLag() : "unknown");
      // A member of the in-sync set cannot be forgotten.
      String forget = "baton forget " + group.getName() + " " + absent.getMember();
      problems.add(
          new ReplicationProblem(
              Kind.LOG_RETAINED, text, absent.getInSync() ? explain(group) : forget));
    }
  }

  private static void addReported(String group, Replica copy, List<ReplicationProblem> problems) {
    String member = copy.getMember();
    if (!copy.getReplayProblem().isEmpty()) {
      String lag = copy.hasAppliedLag() ? " (applied lag " + copy.getAppliedLag() + ")" : "";
      String text = member + " does not apply its log" + lag + ": " + copy.getReplayProblem();
      problems.add(new ReplicationProblem(Kind.REPLAY_STOPPED, text, ""));
    }
    if (!copy.getWarning().isEmpty()) {
      String text = member + " reports: " + copy.getWarning();
      problems.add(new ReplicationProblem(Kind.SERVICE_WARNING, text, ""));
    }
    if (!copy.getRestartReason().isEmpty()) {
      String text = member + " needs a restart: " + copy.getRestartReason();
      problems.add(new ReplicationProblem(Kind.RESTART_NEEDED, text, "baton restart " + group));
    }
  }

  private static String explain(Group group) {
    return "baton explain " + group.getName();
  }

  /** Returns whether the problem keeps the group from doing its work. */
  public boolean isDown() {
    return kind == Kind.WRITES_BLOCKED;
  }
}
