package io.baton.coordinator.state.model;

import io.baton.coordinator.state.incident.Availability;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.replica.ReplicatedData;

/**
 * An immutable piece of the state with its own key. A snapshot of the state is the set of its
 * entities, and storage writes the entities whose keys a round has touched.
 */
public sealed interface Entity
    permits ClusterInfo,
        CoordinatorInfo,
        GroupInfo,
        Slot,
        Member,
        SessionInfo,
        StoredResponse,
        PendingDelay,
        HostDrain,
        ZoneDrain,
        PeerAgreement,
        HistoryRetention,
        AccessControl,
        LockClaimState,
        LockEpoch,
        JobState,
        ReplicatedData,
        Lifetime,
        Incident,
        Availability {
  /** Returns the key of this entity. */
  Key key();

  /** The type of an entity. The declaration order defines the canonical order in a snapshot. */
  enum Kind {
    CLUSTER,
    COORDINATOR,
    GROUP,
    SLOT,
    MEMBER,
    SESSION,
    ANSWER,
    WAIT,
    HOST_DRAIN,
    AGREEMENT,
    CHRONICLE,
    ACCESS,
    CLAIM,
    LOCK_EPOCH,
    JOB,
    REPLICATION,
    ZONE_DRAIN,
    CLOCK,
    ABSENCE,
    RETIRED_JOB,
    INCIDENT,
    AVAILABILITY
  }

  /**
   * The key of an entity. Components that the kind does not use are empty or 0.
   *
   * @param name the group, coordinator, host, zone or client
   * @param part the member or job within a group, or the kind of a delay
   * @param number the slot, session, request sequence number, delay number or claim epoch
   */
  record Key(Kind kind, String name, String part, long number) implements Comparable<Key> {
    /**
     * Written by hand, because the generated method of a record is slow until the C2 JIT has
     * compiled it.
     */
    @Override
    public int hashCode() {
      return 31 * (31 * name.hashCode() + part.hashCode()) + Long.hashCode(number);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && kind == key.kind
          && number == key.number
          && name.equals(key.name)
          && part.equals(key.part);
    }

    @Override
    public int compareTo(Key other) {
      int order = kind.compareTo(other.kind);
      order = order != 0 ? order : name.compareTo(other.name);
      order = order != 0 ? order : part.compareTo(other.part);
      return order != 0 ? order : Long.compare(number, other.number);
    }
  }
}
