package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.Readiness;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What an agent says. */
public sealed interface AgentCommand extends Command {
  /** Hands this command to its case of {@code handler}. */
  <R> R accept(Handler<R> handler);

  @Override
  default <R> R accept(Handlers<R> handlers) {
    return accept(handlers.agents());
  }

  /** Opens a session. */
  record OpenSession(String agent) implements AgentCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.openSession(this);
    }
  }

  /** Ends a session that holds no lease. */
  record CloseSession(long session) implements AgentCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.closeSession(this);
    }
  }

  /**
   * Makes the session a member of a group; counts as a renewal.
   *
   * @param directory identity of the member's state directory; empty: none
   * @param deadIncarnations those that are dead because the joining process holds the lock of that
   *     directory
   * @param sharesOut whether the agent can hold several slots of a group
   * @param runsChecks whether the agent runs the checks of the group's spec
   * @param stoppedEpoch all that this process had up to that epoch has stopped; 0: it does not say
   * @param handlesReleaseRequests whether the agent obeys release requests; since feature level 3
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
      Readiness readiness,
      long stoppedEpoch,
      boolean handlesReleaseRequests)
      implements AgentCommand {
    public Join {
      deadIncarnations = List.copyOf(deadIncarnations);
      metadata = Map.copyOf(metadata);
    }

    /** The join of an agent that does not handle release requests. */
    public Join(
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
        Readiness readiness,
        long stoppedEpoch) {
      this(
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
          false);
    }

    @Override
    public int neededLevel() {
      return handlesReleaseRequests ? FeatureLevel.THIRD : FeatureLevel.FIRST;
    }

    /**
     * ⚠ Rule 18: the proof holds only if it names the registered incarnation, from the very
     * directory that incarnation registered. Nobody proves its own death: the directory's file
     * lists its lock's owner too.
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
    public <R> R accept(Handler<R> handler) {
      return handler.join(this);
    }
  }

  /** Ends a membership that holds no lease. */
  record Leave(long session, String group, long joinRevision) implements AgentCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.leave(this);
    }
  }

  /**
   * Says whether a member is a candidate.
   *
   * @param detail why not, for people
   */
  record SetReadiness(
      long session, String group, long joinRevision, Readiness readiness, String detail)
      implements AgentCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.setReadiness(this);
    }
  }

  /** The member is about to leave, and its process comes back. */
  record Returns(long session, String group, long joinRevision) implements AgentCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.SECOND;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.returns(this);
    }
  }

  /** The holder's {@code onActive} has returned. */
  record Started(long session, String group, int slot, long epoch) implements AgentCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.started(this);
    }
  }

  /** The holder's activity ended by itself or could not start (rule 14). */
  record Lapsed(long session, String group, int slot, long epoch, Cause cause, String detail)
      implements AgentCommand {
    @Override
    public int neededLevel() {
      return cause == Cause.SERVICE_FAILED ? FeatureLevel.THIRD : FeatureLevel.FIRST;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.lapsed(this);
    }
  }

  /**
   * The holder runs nothing under this epoch any more, nor ever will (rule 16).
   *
   * @param stop how its work ended; null: not reported. Since feature level 3
   */
  record Stopped(long session, String group, int slot, long epoch, @Nullable StopRecord stop)
      implements AgentCommand {
    /** A stop that is not reported as clean or forced. */
    public Stopped(long session, String group, int slot, long epoch) {
      this(session, group, slot, epoch, null);
    }

    @Override
    public int neededLevel() {
      return stop == null ? FeatureLevel.FIRST : FeatureLevel.THIRD;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.stopped(this);
    }
  }

  /** The active asks everybody on the list that was offered at that revision. */
  record AcknowledgePeers(long session, String group, long epoch, long revision)
      implements AgentCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.acknowledgePeers(this);
    }
  }

  /** A member that joined below feature level 3 reports that it obeys release requests. */
  record EnableReleaseRequests(long session, String group, long joinRevision)
      implements AgentCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.THIRD;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.enableReleaseRequests(this);
    }
  }

  /**
   * The holder is finishing its work without a pending request, and will report {@link Stopped}.
   *
   * @param cause {@code LEFT}, {@code RESIGNED}, or {@code HANDOVER_ABORTED} if it had begun to
   *     stop before a request was withdrawn
   */
  record Releasing(long session, String group, int slot, long epoch, Cause cause, String detail)
      implements AgentCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.THIRD;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.releasing(this);
    }
  }

  /** One method a command, so that javac finds the forgotten one. */
  interface Handler<R> {
    R openSession(OpenSession command);

    R closeSession(CloseSession command);

    R join(Join command);

    R leave(Leave command);

    R setReadiness(SetReadiness command);

    R returns(Returns command);

    R started(Started command);

    R lapsed(Lapsed command);

    R stopped(Stopped command);

    R acknowledgePeers(AcknowledgePeers command);

    R enableReleaseRequests(EnableReleaseRequests command);

    R releasing(Releasing command);
  }
}
