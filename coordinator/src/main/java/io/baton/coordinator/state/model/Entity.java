package io.baton.coordinator.state.model;

/**
 * One immutable piece of the state, under a key of its own. The image of the state is the set of
 * its entities; storage writes those whose key a round touched.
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
        PeerAgreement,
        HistoryRetention,
        AccessControl,
        LockClaimState,
        LockEpoch {
  /** The key under which this entity stands. */
  Key key();

  /** What an entity is about. The order of declaration is the order of the canonical image. */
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
    LOCK_EPOCH
  }

  /**
   * Key of an entity.
   *
   * @param name group, coordinator, host or client; empty where the kind has none
   * @param part member within a group, kind of a wait; empty where the kind has none
   * @param number slot, session, request sequence, number of a wait, epoch of a claim; 0 where the
   *     kind has none
   */
  record Key(Kind kind, String name, String part, long number) implements Comparable<Key> {
    /** As a record's own, which is slow before C2 has compiled it. */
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
