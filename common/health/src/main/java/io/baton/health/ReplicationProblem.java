package io.baton.health;

import io.baton.health.ReplicationFacts.Copy;
import io.baton.proto.v1.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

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
    return of(ReplicationFacts.of(group));
  }

  /** Returns the problems that follow from the facts, the most severe first. */
  public static List<ReplicationProblem> of(ReplicationFacts facts) {
    List<ReplicationProblem> problems = new ArrayList<>();
    if (facts.active() && facts.synchronous()) {
      addInSync(facts, problems);
    }
    if (facts.active()) {
      addStandbys(facts, problems);
    }
    facts.copies().forEach(copy -> addReported(facts.group(), copy, problems));
    problems.sort(Comparator.comparing(ReplicationProblem::kind));
    return List.copyOf(problems);
  }

  private static void addInSync(ReplicationFacts facts, List<ReplicationProblem> problems) {
    List<Copy> inSync = facts.standbys().stream().filter(Copy::inSync).toList();
    // The set never shrinks below the minimum, so a member may be in it and confirm nothing.
    long confirming = 1 + inSync.stream().filter(Copy::following).count();
    if (confirming < facts.minInSync()) {
      String text =
          "writes are blocked: min-in-sync is %d, but only %d %s in sync and connected"
              .formatted(facts.minInSync(), confirming, confirming == 1 ? "copy is" : "copies are");
      problems.add(new ReplicationProblem(Kind.WRITES_BLOCKED, text, explain(facts)));
    } else if (inSync.isEmpty()) {
      String text = "no standby is in sync, so new writes may exist only on " + facts.primary();
      problems.add(new ReplicationProblem(Kind.NO_STANDBY_IN_SYNC, text, explain(facts)));
    }
  }

  private static void addStandbys(ReplicationFacts facts, List<ReplicationProblem> problems) {
    for (Copy standby : facts.standbys()) {
      if (!standby.following()) {
        String text = standby.member() + " does not replicate from " + facts.primary();
        problems.add(new ReplicationProblem(Kind.NOT_FOLLOWING, text, explain(facts)));
      }
    }
    for (Copy absent : facts.retained()) {
      String text =
          "%s is absent, and %s may retain its log for it%s"
              .formatted(absent.member(), facts.primary(), amount("lag", absent.lag()));
      // A member of the in-sync set cannot be forgotten.
      String command =
          absent.inSync()
              ? explain(facts)
              : "baton forget " + facts.group() + " " + absent.member();
      problems.add(new ReplicationProblem(Kind.LOG_RETAINED, text, command));
    }
  }

  private static void addReported(String group, Copy copy, List<ReplicationProblem> problems) {
    String member = copy.member();
    if (!copy.replayProblem().isEmpty()) {
      String lag = amount("applied lag", copy.appliedLag());
      String text = member + " does not apply its log" + lag + ": " + copy.replayProblem();
      problems.add(new ReplicationProblem(Kind.REPLAY_STOPPED, text, ""));
    }
    if (!copy.warning().isEmpty()) {
      String text = member + " reports: " + copy.warning();
      problems.add(new ReplicationProblem(Kind.SERVICE_WARNING, text, ""));
    }
    if (!copy.restartReason().isEmpty()) {
      String text = member + " needs a restart: " + copy.restartReason();
      problems.add(new ReplicationProblem(Kind.RESTART_NEEDED, text, "baton restart " + group));
    }
  }

  private static String amount(String name, OptionalLong value) {
    return value.isPresent() ? " (" + name + " " + value.getAsLong() + ")" : "";
  }

  private static String explain(ReplicationFacts facts) {
    return explain(facts.group());
  }

  private static String explain(String group) {
    return "baton explain " + group;
  }

  /** Returns whether there is a command to try other than the group's explanation. */
  public boolean hasRemedy(String group) {
    return !command.isEmpty() && !command.equals(explain(group));
  }

  /** Returns whether the problem keeps the group from doing its work. */
  public boolean isDown() {
    return kind == Kind.WRITES_BLOCKED;
  }
}
