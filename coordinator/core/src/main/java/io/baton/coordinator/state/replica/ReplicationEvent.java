package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.HistoryEventBuilder;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An event that changes a group's {@link ReplicatedData}. Available from feature level 3. */
public sealed interface ReplicationEvent extends Event {
  /** How a reported copy relates to the recorded one. */
  enum DataChange {
    /** It is the same copy. */
    NONE,
    /** No copy was recorded. */
    FIRST,
    /** The copy has another data ID. */
    REPLACED,
    /** The copy has gone back to before the beginning of its lineage. */
    RESTORED
  }

  /**
   * A member reported on its copy. Offsets change all the time, so only a change of the copy
   * appears in the history.
   */
  record Reported(ReplicatedData next, String member, DataChange change)
      implements ReplicationEvent {
    @Override
    public boolean isRecorded() {
      return change != DataChange.NONE;
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.REPLICA_DATA_CHANGED)
          .group(next.group())
          .member(member)
          .detail("change", change.name())
          .detail("data_id", next.replica(member).dataId())
          .detail("offset", Long.toString(next.replica(member).offset()));
    }
  }

  /** The holder's proposal was committed, or a member's copy was dropped from the in-sync set. */
  record InSyncChanged(String group, InSyncSet previous, InSyncSet next)
      implements ReplicationEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.IN_SYNC_CHANGED)
          .group(group)
          .lease(0, next.epoch())
          .detail("members", difference(next, InSyncSet.NONE))
          .detail("added", difference(next, previous))
          .detail("removed", difference(previous, next));
    }

    private static String difference(InSyncSet all, InSyncSet except) {
      return all.members().keySet().stream()
          .filter(member -> !except.contains(member))
          .collect(Collectors.joining(","));
    }
  }

  /** The slot stops waiting for {@code target}, or for any successor if that is empty. */
  record CatchUpTimedOut(PendingDelay delay, FinalPosition position, String target)
      implements ReplicationEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.CATCH_UP_TIMED_OUT)
          .group(delay.group())
          .member(target)
          .lease(0, position.lease().epoch())
          .cause(ChangeCause.DEADLINE_PASSED)
          .detail("previous", position.lease().member())
          .detail("final_offset", text(position.offset()))
          .detail("millis", Long.toString(delay.millis()));
    }
  }

  /**
   * An operator exempted a member from the replication rules for the next grant.
   *
   * @param rule the rule that was overridden, or null if none applied at the time
   */
  record DataLossAccepted(Member member, @Nullable FailoverRule rule, OptionalLong lag)
      implements ReplicationEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.DATA_LOSS_ACCEPTED)
          .group(member.group())
          .member(member.id())
          .cause(ChangeCause.FAILOVER)
          .detail("rule", rule == null ? "" : rule.name())
          .detail("lag", text(lag));
    }
  }

  /** A member has been absent for so long that the primary stops retaining its log for it. */
  record Expired(PendingDelay delay, String member) implements ReplicationEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.REPLICA_EXPIRED)
          .group(delay.group())
          .member(member)
          .cause(ChangeCause.DEADLINE_PASSED);
    }
  }

  /** The record of an absent member's copy has expired, or an operator has deleted it. */
  record Forgotten(String group, String member, ChangeCause cause) implements ReplicationEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.REPLICA_FORGOTTEN)
          .group(group)
          .member(member)
          .cause(cause);
    }
  }

  /** An operator requested a task of a member. */
  record TaskRequested(Member member, ReplicaTask.Kind kind) implements ReplicationEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.REPLICA_TASK_REQUESTED)
          .group(member.group())
          .member(member.id())
          .cause(ChangeCause.REQUESTED)
          .detail("task", kind.name().toLowerCase(Locale.ROOT));
    }
  }

  /** The holder's service has changed in a way that its watchers must see. */
  record ServingChanged(Lease lease, String state) implements ReplicationEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return describe(HistoryEvent.Type.SERVING_CHANGED, lease).detail("state", state);
    }
  }

  /** The holder has made progress in a requested release, whose deadline starts over. */
  record ReleaseProgressed(Lease lease, String progress) implements ReplicationEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return describe(HistoryEvent.Type.RELEASE_PROGRESSED, lease).detail("progress", progress);
    }
  }

  private static HistoryEventBuilder describe(HistoryEvent.Type type, Lease lease) {
    return HistoryEventBuilder.of(type)
        .group(lease.group())
        .member(lease.member())
        .lease(lease.slot(), lease.epoch());
  }

  private static String text(OptionalLong number) {
    return number.isPresent() ? Long.toString(number.getAsLong()) : "";
  }
}
