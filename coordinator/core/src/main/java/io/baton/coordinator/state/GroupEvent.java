package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.SpecDifference;

/** An event that changes a group's spec or operating state. */
public sealed interface GroupEvent extends Event {
  record GroupCreated(String group, GroupSpec spec) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return withSpecDetails(
          HistoryEventBuilder.of(HistoryEvent.Type.GROUP_CREATED).group(group), spec);
    }
  }

  record GroupChanged(String group, GroupSpec spec) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      HistoryEventBuilder event =
          HistoryEventBuilder.of(HistoryEvent.Type.GROUP_CHANGED).group(group);
      if (before.cluster().has(ReplayRule.CHANGED_SETTINGS)) {
        SpecDifference.details(before.requireGroup(group).info().spec(), spec)
            .forEach(event::detail);
      }
      return withSpecDetails(event, spec);
    }
  }

  record TtlSettled(String group, long specRevision) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.TTL_SETTLED)
          .group(group)
          .detail("spec_revision", Long.toString(specRevision));
    }
  }

  record GroupDeleted(String group) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.GROUP_DELETED)
          .group(group)
          .cause(ChangeCause.REQUESTED);
    }
  }

  record GroupRemoved(String group) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.GROUP_REMOVED)
          .group(group)
          .cause(ChangeCause.GROUP_DELETED);
    }
  }

  record GroupPaused(String group, long millis) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.GROUP_PAUSED)
          .group(group)
          .cause(ChangeCause.REQUESTED)
          .detail("millis", millis == 0 ? "" : Long.toString(millis));
    }
  }

  record GroupResumed(String group, ChangeCause cause) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.GROUP_RESUMED).group(group).cause(cause);
    }
  }

  record GroupFlapping(String group) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      OperatingState operating = before.requireGroup(group).info().operating();
      return HistoryEventBuilder.of(HistoryEvent.Type.GROUP_FLAPPING)
          .group(group)
          .cause(ChangeCause.FLAPPING)
          .detail("failovers", Integer.toString(operating.failovers().size()));
    }
  }

  record GroupAcknowledged(String group) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.GROUP_ACKNOWLEDGED)
          .group(group)
          .cause(ChangeCause.REQUESTED);
    }
  }

  record WaitPassed(PendingDelay passed) implements GroupEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.WAIT_PASSED)
          .group(passed.group())
          .detail("wait", passed.kind().name())
          .detail("millis", Long.toString(passed.millis()));
    }
  }

  private static HistoryEventBuilder withSpecDetails(HistoryEventBuilder builder, GroupSpec spec) {
    return builder
        .cause(ChangeCause.REQUESTED)
        .detail("mode", spec.mode().name())
        .detail("slots", Integer.toString(spec.slots()))
        .detail("failover", spec.failover().kind().name())
        .detail("ttl_millis", Long.toString(spec.ttlMillis()))
        .detail("promote_millis", Long.toString(spec.promoteMillis()))
        .detail("demote_millis", Long.toString(spec.demoteMillis()));
  }
}
