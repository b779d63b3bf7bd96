package io.baton.agent.internal.protocol.replica;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A proposed or committed set of the members that have every acknowledged write.
 *
 * @param epoch the epoch of the holder that proposed the set
 * @param sequence the number of the proposal under that epoch
 * @param members the data ID of each member, including the holder, by member ID
 * @param offset an offset that all members had confirmed
 */
public record InSyncSet(long epoch, long sequence, Map<String, String> members, long offset) {
  /** The set before any proposal. */
  public static final InSyncSet NONE = new InSyncSet(0, 0, Map.of(), 0);

  public InSyncSet {
    members = Collections.unmodifiableMap(new TreeMap<>(members));
  }

  /** Returns whether this committed set shows that the coordinators have applied the proposal. */
  public boolean confirms(InSyncSet proposal) {
    return epoch == proposal.epoch && sequence >= proposal.sequence;
  }
}
