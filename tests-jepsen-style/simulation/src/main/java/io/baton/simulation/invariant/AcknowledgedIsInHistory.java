package io.baton.simulation.invariant;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.node.SimHistory;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an acknowledged change is in the history, attributed to the requester, at the
 * revision given in the response (guarantees 3 and 4: no stale responses and no lost
 * acknowledgements).
 *
 * <p>Each command has a unique actor, and the history is never rewritten (see {@link
 * ReplicasAgree}), so one check when the response arrives is sufficient.
 */
public final class AcknowledgedIsInHistory extends Invariant {
  private final SimHistory history;

  public AcknowledgedIsInHistory(SimHistory history) {
    this.history = history;
  }

  /** Checks the response to a command, and returns whether the command changed anything. */
  public boolean onResponse(CommandRequest request, Outcome.Applied response) {
    String mismatch = mismatch(request, response);
    if (mismatch != null) {
      recordViolation(
          request.actor().name() + " received the response " + response + ", but " + mismatch);
    }
    return isCausedBy(request, history.event(response.revision()));
  }

  private @Nullable String mismatch(CommandRequest request, Outcome.Applied response) {
    RequestId id = request.id();
    if (id != null && response.revision() < id.baseRevision()) {
      return "it had already seen revision " + id.baseRevision() + " when it sent the request";
    }
    Command command = request.command();
    return switch (command) {
      case GroupCommand.CreateGroup create ->
          stored(request, create.group(), create.spec(), response);
      case GroupCommand.UpdateGroup update ->
          isAlreadyStored(request, update, response)
              ? null
              : stored(request, update.group(), update.spec(), response);
      case GroupCommand.DeleteGroup delete -> checkDeleted(request, delete, response);
      case OperatorCommand.Switchover switchover ->
          checkHandoverBegun(request, switchover.group(), response);
      case OperatorCommand.Revoke revoke -> checkHandoverBegun(request, revoke.group(), response);
      case OperatorCommand.Failover failover ->
          response.result() instanceof Outcome.HandoverBegun
              ? checkHandoverBegun(request, failover.group(), response)
              : checkFirstEvent(
                  request,
                  Set.of(HistoryEvent.Type.FAILOVER_APPROVED, HistoryEvent.Type.AGREEMENT_ENDED),
                  response);
      default -> checkFirstEvent(request, expectedEventTypes(command), response);
    };
  }

  private static Set<HistoryEvent.Type> expectedEventTypes(Command command) {
    return switch (command) {
      case OperatorCommand.DrainMember drain ->
          Set.of(
              drain.drained()
                  ? HistoryEvent.Type.MEMBER_DRAINED
                  : HistoryEvent.Type.MEMBER_UNDRAINED);
      case OperatorCommand.DrainHost drain ->
          Set.of(
              drain.drained() ? HistoryEvent.Type.HOST_DRAINED : HistoryEvent.Type.HOST_UNDRAINED);
      case OperatorCommand.DrainZone drain ->
          Set.of(
              drain.drained() ? HistoryEvent.Type.ZONE_DRAINED : HistoryEvent.Type.ZONE_UNDRAINED);
      case OperatorCommand.StartReplicaTask _ -> Set.of(HistoryEvent.Type.REPLICA_TASK_REQUESTED);
      case OperatorCommand.ForgetReplica _ -> Set.of(HistoryEvent.Type.REPLICA_FORGOTTEN);
      case OperatorCommand.Pause _ ->
          Set.of(HistoryEvent.Type.GROUP_PAUSED, HistoryEvent.Type.CLUSTER_PAUSED);
      case OperatorCommand.Resume _ ->
          Set.of(HistoryEvent.Type.GROUP_RESUMED, HistoryEvent.Type.CLUSTER_RESUMED);
      case OperatorCommand.Acknowledge _ -> Set.of(HistoryEvent.Type.GROUP_ACKNOWLEDGED);
      case OperatorCommand.ForceHandover _ -> Set.of(HistoryEvent.Type.LEASE_REVOKED);
      case OperatorCommand.AbortHandover _ ->
          Set.of(HistoryEvent.Type.LEASE_RELEASE_ABORTED, HistoryEvent.Type.SWITCHOVER_DROPPED);
      case LockCommand.RevokeLock _ -> Set.of(HistoryEvent.Type.LOCK_REVOKED);
      case JobCommand.DeleteJob _ -> Set.of(HistoryEvent.Type.JOB_DELETED);
      default -> Set.of();
    };
  }

  /**
   * Checks that the command's first event has one of the expected types. A command without events
   * had nothing to change, which is valid.
   */
  private @Nullable String checkFirstEvent(
      CommandRequest request, Set<HistoryEvent.Type> expected, Outcome.Applied response) {
    HistoryEvent first = first(request, response);
    return first == null || expected.contains(first.type())
        ? null
        : "the command's first event is " + first;
  }

  private @Nullable HistoryEvent first(CommandRequest request, Outcome.Applied response) {
    long first = response.revision();
    if (!isCausedBy(request, history.event(first))) {
      return null;
    }
    while (isCausedBy(request, history.event(first - 1))) {
      first--;
    }
    return history.event(first);
  }

  private @Nullable String stored(
      CommandRequest request, String group, GroupSpec spec, Outcome.Applied response) {
    if (!(response.result() instanceof Outcome.GroupStored stored)) {
      return "the result should be GroupStored";
    }
    HistoryEvent event = history.event(stored.specRevision());
    return isCausedBy(request, event) && isSpec(event, group, spec)
        ? checkLastEvent(request, response)
        : "the history contains " + event;
  }

  /**
   * Returns whether the update was a no-op because another command had already stored the requested
   * spec.
   */
  private boolean isAlreadyStored(
      CommandRequest request, GroupCommand.UpdateGroup update, Outcome.Applied response) {
    if (!(response.result() instanceof Outcome.GroupStored stored)) {
      return false;
    }
    return history
        .acrossRestores()
        .filter(event -> event.revision() <= response.revision() && isSpecOf(event, update.group()))
        .reduce((earlier, later) -> later)
        .filter(latest -> latest.revision() == stored.specRevision())
        .filter(latest -> !isCausedBy(request, latest))
        .filter(latest -> isSpec(latest, update.group(), update.spec()))
        .isPresent();
  }

  private @Nullable String checkDeleted(
      CommandRequest request, GroupCommand.DeleteGroup delete, Outcome.Applied response) {
    HistoryEvent event = first(request, response);
    return event != null
            && event.type() == HistoryEvent.Type.GROUP_DELETED
            && event.group().equals(delete.group())
        ? checkLastEvent(request, response)
        : "the history contains " + history.event(response.revision());
  }

  private @Nullable String checkHandoverBegun(
      CommandRequest request, String group, Outcome.Applied response) {
    if (!(response.result() instanceof Outcome.HandoverBegun begun)) {
      return "the result should be HandoverBegun";
    }
    HistoryEvent event = history.event(begun.revokedRevision());
    return event != null
            && isCausedBy(request, event)
            && (event.type() == HistoryEvent.Type.LEASE_REVOKED
                || event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED
                || event.type() == HistoryEvent.Type.SWITCHOVER_PLANNED)
            && event.group().equals(group)
            && event.member().equals(begun.from())
            && event.epoch() == begun.epoch()
        ? checkLastEvent(request, response)
        : "the history contains " + event;
  }

  /**
   * Checks that the event at the response's revision belongs to the command. Automatic consequences
   * of a command are attributed to its actor.
   */
  private @Nullable String checkLastEvent(CommandRequest request, Outcome.Applied response) {
    HistoryEvent last = history.event(response.revision());
    return isCausedBy(request, last) ? null : "the history contains " + last;
  }

  private static boolean isCausedBy(CommandRequest request, @Nullable HistoryEvent event) {
    return event != null && event.actor().equals(request.actor());
  }

  private static boolean isSpec(@Nullable HistoryEvent event, String group, GroupSpec spec) {
    return event != null
        && isSpecOf(event, group)
        && Long.toString(spec.ttlMillis()).equals(event.details().get("ttl_millis"));
  }

  private static boolean isSpecOf(@Nullable HistoryEvent event, String group) {
    return event != null
        && event.group().equals(group)
        && (event.type() == HistoryEvent.Type.GROUP_CREATED
            || event.type() == HistoryEvent.Type.GROUP_CHANGED);
  }
}
