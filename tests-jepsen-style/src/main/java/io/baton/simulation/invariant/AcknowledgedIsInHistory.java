package io.baton.simulation.invariant;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.node.SimHistory;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an acknowledged change is in the history, attributed to the requester, at the revision given in the response (guarantees 3 and 4: no stale responses and no lost acknowledgements).
 * <p>Each command has a unique actor, and the history is never rewritten (see {@link ReplicasAgree}), so one check when the response arrives is sufficient.
 */
public final class AcknowledgedIsInHistory extends Invariant {
  private final SimHistory history;

  public AcknowledgedIsInHistory(SimHistory history) {
    this.history = history;
  }

  /**
   * Checks the response to a command, and returns whether the command changed anything.
   */
  public boolean answered(CommandRequest request, Outcome.Applied answer) {
    String wrong = wrong(request, answer);
    if (wrong != null) {
      violated(request.actor().name() + " received the response " + answer + ", but " + wrong);
    }
    return isBy(request, history.event(answer.revision()));
  }

  private @Nullable String wrong(CommandRequest request, Outcome.Applied answer) {
    RequestId id = request.id();
    if (id != null && answer.revision() < id.baseRevision()) {
      return "it had already seen revision " + id.baseRevision() + " when it sent the request";
    }
    Command command = request.command();
    if (command instanceof GroupCommand.CreateGroup create) {
      return stored(request, create.group(), create.spec(), answer);
    } else if (command instanceof GroupCommand.UpdateGroup update) {
      return isThereAlready(request, update, answer)
          ? null
          : stored(request, update.group(), update.spec(), answer);
    } else if (command instanceof GroupCommand.DeleteGroup delete) {
      return deleted(request, delete, answer);
    } else if (command instanceof OperatorCommand.Switchover switchover) {
      return revoked(request, switchover.group(), answer);
    } else if (command instanceof OperatorCommand.Revoke revoke) {
      return revoked(request, revoke.group(), answer);
    } else if (command instanceof OperatorCommand.Failover failover) {
      return answer.result() instanceof Outcome.HandoverBegun
          ? revoked(request, failover.group(), answer)
          : done(
              request,
              Set.of(HistoryEvent.Type.FAILOVER_APPROVED, HistoryEvent.Type.AGREEMENT_ENDED),
              answer);
    }
    return done(request, effects(command), answer);
  }

  private static Set<HistoryEvent.Type> effects(Command command) {
    if (command instanceof OperatorCommand.DrainMember drain) {
      return Set.of(
          drain.drained() ? HistoryEvent.Type.MEMBER_DRAINED : HistoryEvent.Type.MEMBER_UNDRAINED);
    } else if (command instanceof OperatorCommand.DrainHost drain) {
      return Set.of(
          drain.drained() ? HistoryEvent.Type.HOST_DRAINED : HistoryEvent.Type.HOST_UNDRAINED);
    } else if (command instanceof OperatorCommand.Pause) {
      return Set.of(HistoryEvent.Type.GROUP_PAUSED, HistoryEvent.Type.CLUSTER_PAUSED);
    } else if (command instanceof OperatorCommand.Resume) {
      return Set.of(HistoryEvent.Type.GROUP_RESUMED, HistoryEvent.Type.CLUSTER_RESUMED);
    } else if (command instanceof OperatorCommand.Acknowledge) {
      return Set.of(HistoryEvent.Type.GROUP_ACKNOWLEDGED);
    } else if (command instanceof OperatorCommand.ForceHandover) {
      return Set.of(HistoryEvent.Type.LEASE_REVOKED);
    } else if (command instanceof OperatorCommand.AbortHandover) {
      return Set.of(HistoryEvent.Type.LEASE_RELEASE_ABORTED, HistoryEvent.Type.SWITCHOVER_DROPPED);
    }
    return Set.of();
  }

  /**
   * Checks that the command's first event has one of the expected types. A command without events had nothing to change, which is valid.
   */
  private @Nullable String done(
      CommandRequest request, Set<HistoryEvent.Type> wanted, Outcome.Applied answer) {
    HistoryEvent first = first(request, answer);
    return first == null || wanted.contains(first.type()) ? null : "the command's first event is " + first;
  }

  private @Nullable HistoryEvent first(CommandRequest request, Outcome.Applied answer) {
    long first = answer.revision();
    if (!isBy(request, history.event(first))) {
      return null;
    }
    while (isBy(request, history.event(first - 1))) {
      first--;
    }
    return history.event(first);
  }

  private @Nullable String stored(
      CommandRequest request, String group, GroupSpec spec, Outcome.Applied answer) {
    if (!(answer.result() instanceof Outcome.GroupStored stored)) {
      return "the result should be GroupStored";
    }
    HistoryEvent event = history.event(stored.specRevision());
    return isBy(request, event) && isSpec(event, group, spec)
        ? lastIsBy(request, answer)
        : "the history contains " + event;
  }

  /**
   * Returns whether the update was a no-op because another command had already stored the requested spec.
   */
  private boolean isThereAlready(
      CommandRequest request, GroupCommand.UpdateGroup update, Outcome.Applied answer) {
    if (!(answer.result() instanceof Outcome.GroupStored stored)) {
      return false;
    }
    HistoryEvent event = history.event(stored.specRevision());
    if (isBy(request, event) || !isSpec(event, update.group(), update.spec())) {
      return false;
    }
    for (long later = stored.specRevision() + 1; later <= answer.revision(); later++) {
      if (isSpecOf(history.event(later), update.group())) {
        return false;
      }
    }
    return true;
  }

  private @Nullable String deleted(
      CommandRequest request, GroupCommand.DeleteGroup delete, Outcome.Applied answer) {
    HistoryEvent event = first(request, answer);
    return event != null
            && event.type() == HistoryEvent.Type.GROUP_DELETED
            && event.group().equals(delete.group())
        ? lastIsBy(request, answer)
        : "the history contains " + history.event(answer.revision());
  }

  private @Nullable String revoked(CommandRequest request, String group, Outcome.Applied answer) {
    if (!(answer.result() instanceof Outcome.HandoverBegun begun)) {
      return "the result should be HandoverBegun";
    }
    HistoryEvent event = history.event(begun.revokedRevision());
    return event != null
            && isBy(request, event)
            && (event.type() == HistoryEvent.Type.LEASE_REVOKED
                || event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED
                || event.type() == HistoryEvent.Type.SWITCHOVER_PLANNED)
            && event.group().equals(group)
            && event.member().equals(begun.from())
            && event.epoch() == begun.epoch()
        ? lastIsBy(request, answer)
        : "the history contains " + event;
  }

  /**
   * Checks that the event at the response's revision belongs to the command. Automatic consequences of a command are attributed to its actor.
   */
  private @Nullable String lastIsBy(CommandRequest request, Outcome.Applied answer) {
    HistoryEvent last = history.event(answer.revision());
    return isBy(request, last) ? null : "the history contains " + last;
  }

  private static boolean isBy(CommandRequest request, @Nullable HistoryEvent event) {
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
