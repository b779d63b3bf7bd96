package io.baton.coordinator.state;

import io.baton.coordinator.state.lifetime.DrainEnd;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;

/** An event that changes cluster-wide state. */
public sealed interface ClusterEvent extends Event {
  record ClusterBootstrapped(
      String clusterId, long maxTtlMillis, long defaultTtlMillis, long firstRevision)
      implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.CLUSTER_FOUNDED)
          .cause(ChangeCause.CLUSTER_FORMED)
          .detail("cluster_id", clusterId);
    }
  }

  record CoordinatorRegistered(CoordinatorInfo coordinator) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      HistoryEventBuilder event =
          HistoryEventBuilder.of(HistoryEvent.Type.COORDINATOR_REGISTERED)
              .cause(ChangeCause.REQUESTED)
              .detail("coordinator", coordinator.id())
              .detail("address", coordinator.apiAddress())
              .detail("directory", coordinator.directory());
      return coordinator.generation() == 0
          ? event
          : event.detail("generation", Integer.toString(coordinator.generation()));
    }
  }

  record CoordinatorRetired(String id) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.COORDINATOR_RETIRED)
          .cause(ChangeCause.REQUESTED)
          .detail("coordinator", id);
    }
  }

  record LeaderSuspectedItself(String coordinator, long term, int lost, int renewed)
      implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEADER_SUSPECTED_ITSELF)
          .cause(ChangeCause.SELF_SUSPICION)
          .detail("coordinator", coordinator)
          .detail("lost", Integer.toString(lost))
          .detail("renewed", Integer.toString(renewed))
          .detail("term", Long.toString(term));
    }
  }

  record ClusterPaused(long millis) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.CLUSTER_PAUSED)
          .cause(ChangeCause.REQUESTED)
          .detail("millis", millis == 0 ? "" : Long.toString(millis));
    }
  }

  record ClusterResumed(ChangeCause cause) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.CLUSTER_RESUMED).cause(cause);
    }
  }

  record HostDrained(String host, long millis, int parallel) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.HOST_DRAINED)
          .cause(ChangeCause.REQUESTED)
          .detail("host", host)
          .detail("parallel", parallel == 0 ? "" : Integer.toString(parallel))
          .detail("millis", millis == 0 ? "" : Long.toString(millis));
    }
  }

  record HostUndrained(String host, DrainEnd why) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.HOST_UNDRAINED)
          .cause(why.cause())
          .detail("reason", why.detail())
          .detail("host", host);
    }
  }

  record ZoneDrained(String zone, long millis, int parallel) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.ZONE_DRAINED)
          .cause(ChangeCause.REQUESTED)
          .detail("zone", zone)
          .detail("parallel", parallel == 0 ? "" : Integer.toString(parallel))
          .detail("millis", millis == 0 ? "" : Long.toString(millis));
    }
  }

  record ZoneUndrained(String zone, DrainEnd why) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.ZONE_UNDRAINED)
          .cause(why.cause())
          .detail("reason", why.detail())
          .detail("zone", zone);
    }
  }

  /** Discards an expired page of the retained history of a group, or of the cluster. */
  record HistoryForgotten(String group, long pageRevision) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.HISTORY_FORGOTTEN)
          .group(group)
          .cause(ChangeCause.DEADLINE_PASSED)
          .detail("from_revision", Long.toString(pageRevision));
    }
  }

  record ClusterRestored(String clusterId, long firstRevision, long holdMillis)
      implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.CLUSTER_RESTORED)
          .cause(ChangeCause.REQUESTED)
          .detail("from_revision", Long.toString(before.revision()))
          .detail("millis", Long.toString(holdMillis));
    }
  }

  record RestoreWaitShortened(String operator) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.RESTORE_WAIT_SHORTENED)
          .cause(ChangeCause.REQUESTED)
          .detail("operator", operator);
    }
  }

  record RollbackDetected(long witnessed, List<String> groups) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.OLD_COPY_NOTICED)
          .detail("witnessed", Long.toString(witnessed))
          .detail("groups", groups.contains("") ? "all" : Integer.toString(groups.size()));
    }
  }

  record RevisionSkipped() implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.REVISION_SKIPPED);
    }
  }

  /** An event that changes nothing but access control. */
  sealed interface AccessChange extends ClusterEvent {
    /** Returns the settings and accounts that result from this event. */
    AccessControl after(AccessControl before);
  }

  record AccessGranted(Account account) implements AccessChange {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.ACCESS_GRANTED)
          .cause(ChangeCause.REQUESTED)
          .detail("account", account.name())
          .detail("role", account.role().label())
          .detail("groups", String.join(",", account.groups()))
          .detail("members", account.members())
          .detail("create_groups", account.createGroups() ? "true" : "")
          .detail(
              "token",
              account.tokenHash().isEmpty()
                      || before.access().ofToken(account.tokenHash()).isPresent()
                  ? ""
                  : "new");
    }

    @Override
    public AccessControl after(AccessControl before) {
      return before.with(account);
    }
  }

  record AccessRevoked(String name) implements AccessChange {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.ACCESS_REVOKED)
          .cause(ChangeCause.REQUESTED)
          .detail("account", name);
    }

    @Override
    public AccessControl after(AccessControl before) {
      return before.without(name);
    }
  }

  /** An account has got a new token, or its old tokens have ended or will end sooner. */
  record TokensChanged(Account account, ChangeCause cause) implements AccessChange {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      boolean issued =
          !account.tokenHash().isEmpty() && before.access().ofToken(account.tokenHash()).isEmpty();
      return HistoryEventBuilder.of(
              issued ? HistoryEvent.Type.TOKEN_ISSUED : HistoryEvent.Type.OLD_TOKENS_CHANGED)
          .cause(cause)
          .detail("account", account.name())
          .detail("old_tokens", Integer.toString(account.oldTokens().size()));
    }

    @Override
    public AccessControl after(AccessControl before) {
      return before.with(account);
    }
  }

  record AccessSwitched(boolean enforced) implements AccessChange {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.ACCESS_SWITCHED)
          .cause(ChangeCause.REQUESTED)
          .detail("to", enforced ? "on" : "off");
    }

    @Override
    public AccessControl after(AccessControl before) {
      return before.withEnforced(enforced);
    }
  }

  record LevelRaised(int level, String version) implements ClusterEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEVEL_RAISED)
          .cause(ChangeCause.REQUESTED)
          .detail("level", Integer.toString(level))
          .detail("version", version);
    }
  }
}
