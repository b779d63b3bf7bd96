package io.baton.simulation.invariant;

import io.baton.coordinator.service.extension.VoterRequest;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks the votes that keep extensions and barriers apart, so that a bug shows without the rare
 * pair of majorities that would let two holders overlap. The records outlive a voter's process.
 *
 * <ul>
 *   <li>A voter extends no ticket up to a barrier that it consented to, or from before a revocation
 *       that it has applied.
 *   <li>A voter consents only one TTL after it last extended such a ticket.
 *   <li>No barrier is put to new voters while an extension by earlier ones lasts. A barrier is for
 *       one membership and its TTL, so the session's other memberships may still be covered.
 * </ul>
 */
public final class VotersKeepPromises extends Invariant {
  /** The TTL of a barrier includes 1% for drift. */
  private static final double CLOCK_TOLERANCE = 0.99;

  private record Key(String voter, long session) {}

  private final SimulatedCluster cluster;
  private final Map<Key, Long> floors = new HashMap<>();
  private final Map<Key, TreeMap<Long, Long>> extendedAt = new HashMap<>();
  private final Map<Long, Long> revokedIndexes = new HashMap<>();
  private final Map<Long, Long> askedAt = new HashMap<>();

  public VotersKeepPromises(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns when a leader last asked for a barrier for the session, or 0 if none has. */
  long askedAt(long session) {
    return askedAt.getOrDefault(session, 0L);
  }

  /**
   * Forgets the promises of a lost cluster's voters. Its tickets are spent once the restore's wait
   * has passed, because no extension outlasts the maximum TTL (protocol rule 21).
   */
  public void onRestoreWaitPassed(long firstRevision) {
    floors.keySet().removeIf(key -> key.session < firstRevision);
    revokedIndexes.keySet().removeIf(session -> session < firstRevision);
  }

  public void onRevoked(long session, long index) {
    revokedIndexes.put(session, index);
  }

  /** Checks a request that a voter has agreed to. */
  public void onAgreed(String voter, long appliedIndex, VoterRequest request) {
    if (request instanceof VoterRequest.Extension extension) {
      onExtended(new Key(voter, extension.session()), extension.index(), appliedIndex);
    } else if (request instanceof VoterRequest.Barrier barrier) {
      onConsented(new Key(voter, barrier.session()), barrier);
    }
  }

  private void onExtended(Key key, long ticket, long appliedIndex) {
    extensionsOf(key).put(ticket, cluster.scheduler().now());
    long revoked = revokedIndexes.getOrDefault(key.session, 0L);
    if (ticket <= floors.getOrDefault(key, 0L) || (ticket < revoked && revoked <= appliedIndex)) {
      recordViolation(
          "%s extended ticket %d of session %d after a barrier or a revocation"
              .formatted(key.voter, ticket, key.session));
    }
  }

  private void onConsented(Key key, VoterRequest.Barrier barrier) {
    floors.merge(key, barrier.index(), Math::max);
    long quiet =
        cluster.scheduler().now()
            - extensionsOf(key).headMap(barrier.index(), true).values().stream()
                .reduce(0L, Math::max);
    if (quiet < barrier.quietNanos() * CLOCK_TOLERANCE && cluster.isWithinDriftBound()) {
      recordViolation(
          "%s consented to %s only %d ms after an extension"
              .formatted(key.voter, barrier, quiet / SimScheduler.MILLI));
    }
  }

  private NavigableMap<Long, Long> extensionsOf(Key key) {
    return extendedAt.computeIfAbsent(key, _ -> new TreeMap<>());
  }

  /** Checks a barrier that a leader puts to the voters of the configuration at the given index. */
  public void onAsked(VoterRequest.Barrier barrier, long votersIndex) {
    askedAt.put(barrier.session(), cluster.scheduler().now());
    long toIndex = Math.min(votersIndex, barrier.index() + 1);
    long until = cluster.observer().extensions().allCoveredUntil(barrier.session(), toIndex);
    if (until > cluster.scheduler().now() && cluster.isWithinDriftBound()) {
      recordViolation(barrier + " was put to new voters, who may not know of an extension");
    }
  }
}
