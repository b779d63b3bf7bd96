package io.baton.coordinator.state.command;

import io.baton.coordinator.state.incident.WorkTimes;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.files.internal.fitness.Condition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A command sent by an agent. */
public sealed interface AgentCommand extends Command {
  /** Returns the join that a command is or contains, or null if it has none. */
  static @Nullable Join joinOf(Command command) {
    if (command instanceof ClaimLease claim) {
      return claim.join();
    }
    return command instanceof Join join ? join : null;
  }

  /**
   * Opens a session.
   *
   * @param account the account whose quotas apply to the session, or empty if there is none
   * @param forOneCommand whether the session and its members stay out of the history; available
   *     from feature level 4
   */
  record OpenSession(String agent, String account, boolean forOneCommand) implements AgentCommand {
    @Override
    public int textLength() {
      return agent.length() + account.length();
    }
  }

  /** Closes a session. The session must not hold a lease or claim a lock. */
  record CloseSession(long session) implements AgentCommand {}

  /**
   * Adds the session to a group as a member. A join also counts as a renewal.
   *
   * @param directory the id of the member's state directory, or empty if it has none
   * @param deadIncarnations the incarnations that the joining process has proved dead
   * @param sharesOut whether the agent can hold several slots of a group
   * @param runsChecks whether the agent runs the health checks in the group's spec
   * @param stoppedEpoch the epoch up to which all work of this process has stopped, or 0 if not
   *     reported
   * @param handlesReleaseRequests whether the agent handles release requests; available from
   *     feature level 3
   */
  record Join(
      long session,
      String group,
      String member,
      String incarnation,
      String directory,
      List<String> deadIncarnations,
      String address,
      Map<String, String> metadata,
      MemberLocation site,
      boolean sharesOut,
      boolean runsChecks,
      MemberReadiness readiness,
      long stoppedEpoch,
      boolean handlesReleaseRequests)
      implements AgentCommand {
    public Join {
      deadIncarnations = List.copyOf(deadIncarnations);
      metadata = Map.copyOf(metadata);
    }

    /**
     * Returns whether this join proves that the registered member's process is dead, so that the
     * new process need not wait for it to fall silent (protocol rule 18). The proof is valid only
     * if the join lists the registered incarnation as dead and comes from the same directory that
     * the incarnation registered. An incarnation cannot prove its own death, because the
     * directory's file also lists the current owner of the lock.
     */
    public boolean provesDeathOf(Member registered) {
      return provesDeathOf(registered.directory(), registered.incarnation());
    }

    public boolean provesDeathOf(String registeredDirectory, String registeredIncarnation) {
      return !registeredDirectory.isEmpty()
          && registeredDirectory.equals(directory)
          && !registeredIncarnation.equals(incarnation)
          && deadIncarnations.contains(registeredIncarnation);
    }

    @Override
    public int textLength() {
      int entries =
          metadata.entrySet().stream()
              .mapToInt(e -> e.getKey().length() + e.getValue().length() + 4)
              .sum();
      return entries
          + deadIncarnations.stream().mapToInt(String::length).sum()
          + incarnation.length()
          + address.length()
          + directory.length()
          + site.host().length()
          + site.zone().length();
    }
  }

  /** Joins a group and resumes a lease in it, or does neither (protocol rule 31). */
  record ClaimLease(Join join, LeaseClaim claim) implements AgentCommand {
    @Override
    public int textLength() {
      return join.textLength() + claim.toString().length();
    }
  }

  /**
   * Tells whether a claim is to be expected in a group. The process need not be a member yet.
   *
   * @param valid whether the process may have given a promise that is still valid, or relies on
   *     such promises
   */
  record ReportPromises(String group, String member, String incarnation, boolean valid)
      implements AgentCommand {
    @Override
    public int textLength() {
      return incarnation.length();
    }
  }

  /** Confirms that a member has no valid promise to a holder that was given up, and gives none. */
  record EndPromises(long session, String group, long joinRevision) implements AgentCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.SEVENTH;
    }
  }

  /** Ends a membership. The member must not hold a lease or claim a lock. */
  record Leave(long session, String group, long joinRevision) implements AgentCommand {}

  /**
   * Reports whether a member is ready to be a candidate.
   *
   * @param detail a human-readable reason if the member is not ready
   * @param evidence what the readiness follows from, or null if the agent or the level has none
   */
  record SetReadiness(
      long session,
      String group,
      long joinRevision,
      MemberReadiness readiness,
      String detail,
      @Nullable Evidence evidence)
      implements AgentCommand {
    @Override
    public int neededLevel() {
      return evidence == null ? FeatureLevel.FIRST : FeatureLevel.SEVENTH;
    }

    /**
     * Returns whether this changes nothing for a member with the given values. What follows a
     * detail's first colon is ignored: those measurements change too often to justify an event.
     */
    public boolean repeats(MemberReadiness current, String currentDetail) {
      return readiness == current && subject(detail).equals(subject(currentDetail));
    }

    /** Like the method above, but compares the conditions. Without any, the detail is a note. */
    public boolean repeats(MemberReadiness current, String currentDetail, List<Condition> known) {
      if (evidence == null || (evidence.conditions().isEmpty() && known.isEmpty())) {
        return repeats(current, currentDetail);
      }
      return readiness == current && subjects(evidence.conditions()).equals(subjects(known));
    }

    private static List<Condition> subjects(List<Condition> conditions) {
      return conditions.stream()
          .map(c -> new Condition(c.source(), c.kind(), subject(c.text())))
          .toList();
    }

    private static String subject(String detail) {
      int colon = detail.indexOf(':');
      return colon < 0 ? detail : detail.substring(0, colon);
    }

    @Override
    public int textLength() {
      return detail.length() + (evidence == null ? 0 : evidence.textLength());
    }
  }

  /** Reports when a member's work last stopped and started, for the group's incidents. */
  record ReportWorkTimes(String group, String member, WorkTimes times) implements AgentCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.SEVENTH;
    }
  }

  /** Announces that the member is about to leave for a restart, and will join again. */
  record Returns(long session, String group, long joinRevision) implements AgentCommand {}

  /** Reports why the member cannot take over, or with null that it knows no such reason. */
  record SetObstacle(long session, String group, long joinRevision, @Nullable Obstacle obstacle)
      implements AgentCommand {
    @Override
    public int textLength() {
      return obstacle == null ? 0 : obstacle.detail().length();
    }
  }

  /**
   * Reports that the holder's {@code onActive} has returned.
   *
   * @param unconfirmed whether the work has yet to run for long enough; the agent then reports the
   *     start again without this flag
   */
  record Started(long session, String group, int slot, long epoch, boolean unconfirmed)
      implements AgentCommand, LeaseReport {}

  /**
   * Reports a lapse, which means that the holder stopped being active on its own, or failed to
   * start. The agent repeats the report until the lease is revoked (protocol rule 14).
   */
  record Lapsed(long session, String group, int slot, long epoch, ChangeCause cause, String detail)
      implements AgentCommand, LeaseReport {
    @Override
    public int textLength() {
      return detail.length();
    }
  }

  /**
   * Reports that the holder has permanently stopped all work under this epoch, so that the slot can
   * move immediately (protocol rule 16).
   *
   * @param stop how the work ended, or null if not reported; available from feature level 3
   */
  record Stopped(long session, String group, int slot, long epoch, @Nullable StopRecord stop)
      implements AgentCommand, LeaseReport {
    @Override
    public int textLength() {
      return stop == null ? 0 : stop.detail().length();
    }
  }

  /**
   * Confirms that the active member now queries every peer on the list that was offered at the
   * given revision.
   */
  record AcknowledgePeers(long session, String group, long epoch, long revision)
      implements AgentCommand {}

  /** A member that joined below feature level 3 reports that it obeys release requests. */
  record EnableReleaseRequests(long session, String group, long joinRevision)
      implements AgentCommand {}

  /**
   * The holder is finishing its work without a pending request, and will report {@link Stopped}.
   *
   * @param cause {@code LEFT}, {@code RESIGNED}, or {@code HANDOVER_ABORTED} if it had begun to
   *     stop before a request was withdrawn
   */
  record Releasing(
      long session, String group, int slot, long epoch, ChangeCause cause, String detail)
      implements AgentCommand, LeaseReport {
    @Override
    public int textLength() {
      return detail.length();
    }
  }

  /**
   * Reports the state of the member's copy of the data.
   *
   * @param readiness the readiness to apply in the same step, so that no grant sees only half of
   *     the member's report, or null to leave it as it is
   */
  record ReportReplica(
      long session,
      String group,
      long joinRevision,
      ReplicaReport report,
      @Nullable MemberReadiness readiness,
      String readinessDetail)
      implements AgentCommand {
    /** Creates a report that leaves the readiness as it is. */
    public ReportReplica(long session, String group, long joinRevision, ReplicaReport report) {
      this(session, group, joinRevision, report, null, "");
    }

    @Override
    public int textLength() {
      return report.toString().length() + readinessDetail.length();
    }
  }

  /** Proposes a new in-sync set. Only the holder of the lease with the proposed epoch may do so. */
  record ProposeInSync(long session, String group, InSyncSet proposal) implements AgentCommand {
    @Override
    public int textLength() {
      return proposal.toString().length();
    }
  }

  /**
   * Ends the sessions of an agent whose process has exited. The leader proposes it only for a crash
   * witness that has presented the agent's secret.
   */
  record ReportCrash(String agent) implements AgentCommand {}
}
