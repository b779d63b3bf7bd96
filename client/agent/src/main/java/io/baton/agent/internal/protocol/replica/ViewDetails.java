package io.baton.agent.internal.protocol.replica;

import io.baton.agent.replication.ReplicaOperations;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ReplicationView} about lineages, the size of the in-sync set, and tasks.
 *
 * @param accepted whether the details come from a coordinator, which then accepts them in reports
 * @param lineage the epoch of the latest lineage
 * @param detachedForEpoch the epoch for which this member's detachment is committed, or 0
 * @param nextSourceEpoch the latest epoch whose primary this member may follow
 * @param syncRanks the rank of each standby for a limited in-sync set, where 0 is the best
 * @param task the task that this member has yet to end, or null
 */
public record ViewDetails(
    boolean accepted,
    long lineage,
    long detachedForEpoch,
    long nextSourceEpoch,
    int minInSync,
    int maxInSync,
    Map<String, Integer> syncRanks,
    @Nullable Task task,
    Availability availability) {
  /** The value before the first assignment, and in local mode. */
  public static final ViewDetails NONE =
      new ViewDetails(false, 0, 0, 0, 1, Integer.MAX_VALUE, Map.of(), null, Availability.NONE);

  /** An operator's request, which its revision identifies. */
  public record Task(ReplicaOperations.Kind kind, long revision) {}

  public ViewDetails {
    syncRanks = Collections.unmodifiableMap(new TreeMap<>(syncRanks));
  }
}
