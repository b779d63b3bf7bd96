package io.baton.coordinator.state.model;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The stored form of a session. Its memberships and leases are derived from the members and slots.
 *
 * @param renewalNumber the number of the last applied renewal
 * @param superseded whether a new incarnation has replaced the session, which then remains only
 *     until its leases have ended
 * @param progress the replication progress of the session's members by group, for those that have
 *     reported it
 * @param account the account whose quota the session counts against, or empty if there is none
 * @param aliveMillis a wall-clock time at which the agent was still alive, or 0; for incidents only
 */
public record SessionInfo(
    long id,
    String agent,
    long renewalNumber,
    boolean superseded,
    Map<String, ReplicationProgress> progress,
    String account,
    long aliveMillis)
    implements Entity {
  public SessionInfo {
    // Snapshots and digests copy every session on the core thread, and few sessions have progress.
    progress =
        progress.isEmpty()
            ? Collections.emptySortedMap()
            : Collections.unmodifiableSortedMap(new TreeMap<>(progress));
  }

  @Override
  public Key key() {
    return keyOf(id);
  }

  public static Key keyOf(long id) {
    return new Key(Kind.SESSION, "", "", id);
  }
}
