package io.baton.agent.internal.protocol.replica;

import io.baton.agent.ActiveMember;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the coordinators have committed about a group's replicated data.
 *
 * @param positionRequest identifies the request for fresh positions, or 0 while the slot is held
 * @param dataIds the data ID of each recorded copy, by member ID
 * @param followers the members whose copies have the holder's lineage
 * @param primary the member to follow, or null if there is none yet
 */
public record ReplicationView(
    boolean synchronous,
    long positionRequest,
    InSyncSet inSync,
    Map<String, String> dataIds,
    Set<String> followers,
    long syncTimeoutMillis,
    @Nullable ActiveMember primary,
    ViewDetails details) {
  /** An asynchronous group without any known copy. */
  public static final ReplicationView EMPTY =
      new ReplicationView(false, 0, InSyncSet.NONE, Map.of(), Set.of(), 0, null, ViewDetails.NONE);

  public ReplicationView {
    dataIds = Collections.unmodifiableMap(new TreeMap<>(dataIds));
    followers = Collections.unmodifiableSet(new TreeSet<>(followers));
  }

  /** Returns the view for a service that cannot wait for standbys. */
  public ReplicationView asynchronous() {
    return new ReplicationView(
        false, positionRequest, InSyncSet.NONE, Map.of(), Set.of(), 0, primary, details);
  }
}
