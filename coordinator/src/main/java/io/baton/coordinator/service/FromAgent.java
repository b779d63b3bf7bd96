package io.baton.coordinator.service;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.Readiness;
import io.baton.coordinator.state.model.ReplicationProgress;
import java.util.List;
import java.util.Map;

/**
 * What an agent says on its stream, parsed and validated. The open is not among them: it makes the
 * stream.
 */
public sealed interface FromAgent {
  /**
   * Renews the session (rule 5). Numbers never restart within an agent.
   *
   * @param progress how far its members are, by group; what is absent has not changed
   */
  record KeepAlive(long number, Map<String, ReplicationProgress> progress) implements FromAgent {}

  /** Asks for a membership; {@code joinId} is echoed. */
  record Join(
      long joinId,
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
      Readiness readiness,
      long stoppedEpoch,
      boolean handlesReleaseRequests)
      implements FromAgent {

    /** The join of an agent from before feature level 3. */
    public Join(
        long joinId,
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
        Readiness readiness,
        long stoppedEpoch) {
      this(
          joinId,
          group,
          member,
          incarnation,
          directory,
          deadIncarnations,
          address,
          metadata,
          site,
          sharesOut,
          runsChecks,
          readiness,
          stoppedEpoch,
          false);
    }

    /** The command that this asks for, in the name of a session, as every feature level logs it. */
    public AgentCommand.Join command(long session) {
      return command(session, false);
    }

    /** The same, with what feature level 3 adds if the cluster {@code hasReleases}. */
    AgentCommand.Join command(long session, boolean hasReleases) {
      return new AgentCommand.Join(
          session,
          group,
          member,
          incarnation,
          directory,
          deadIncarnations,
          address,
          metadata,
          site,
          sharesOut,
          runsChecks,
          readiness,
          stoppedEpoch,
          handlesReleaseRequests && hasReleases);
    }
  }

  /** Ends a membership. */
  record Leave(String group, long joinRevision) implements FromAgent {}

  /**
   * The state of one membership as the agent sees it; level-triggered.
   *
   * @param peersRevision the list of peers that it asks; 0: none
   * @param stoppedEpoch all that this process had up to that epoch has stopped; 0: not said
   * @param returns it is closing, and comes back
   * @param releases what it reports about graceful releases
   */
  record Report(
      String group,
      long joinRevision,
      Readiness readiness,
      String readinessDetail,
      List<SlotEpoch> started,
      List<Lapse> lapsed,
      List<SlotEpoch> stopped,
      long peersRevision,
      long stoppedEpoch,
      boolean returns,
      Releases releases)
      implements FromAgent {
    /** The report of an agent from before feature level 3. */
    public Report(
        String group,
        long joinRevision,
        Readiness readiness,
        String readinessDetail,
        List<SlotEpoch> started,
        List<Lapse> lapsed,
        List<SlotEpoch> stopped,
        long peersRevision,
        long stoppedEpoch,
        boolean returns) {
      this(
          group,
          joinRevision,
          readiness,
          readinessDetail,
          started,
          lapsed,
          stopped,
          peersRevision,
          stoppedEpoch,
          returns,
          Releases.NONE);
    }
  }

  /**
   * The part of a report that needs feature level 3.
   *
   * @param handlesRequests whether the agent obeys release requests
   * @param releasing leases that it is still stopping without a pending request
   * @param forced the reason for each stop that was forced
   */
  record Releases(boolean handlesRequests, List<Lapse> releasing, Map<SlotEpoch, String> forced) {
    /** What an agent from before feature level 3 reports. */
    public static final Releases NONE = new Releases(false, List.of(), Map.of());
  }

  /** Asks for a lock; see {@link LockCommand.Acquire}. */
  record Acquire(
      String group,
      long joinRevision,
      long number,
      String name,
      int permits,
      long restMillis,
      boolean waits)
      implements FromAgent {
    LockCommand command(long session) {
      return new LockCommand.Acquire(
          session, group, joinRevision, number, name, permits, restMillis, waits);
    }
  }

  /** Gives a lock back, or waits for it no longer. */
  record Release(String group, long number, long restMillis) implements FromAgent {
    LockCommand command(long session) {
      return new LockCommand.Release(session, group, number, restMillis);
    }
  }

  /** Ends the session. */
  record Close() implements FromAgent {}

  /** One grant. */
  record SlotEpoch(int slot, long epoch) {}

  /** A grant that ended by itself. */
  record Lapse(int slot, long epoch, Cause cause, String detail) {}
}
