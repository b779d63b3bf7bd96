package io.baton.coordinator.state.replica;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One observation of a member's copy of the data.
 *
 * @param sequence orders the reports of one membership
 * @param dataId the identity of the copy, or empty if nothing is known about the copy now
 * @param sourceEpoch the epoch of the primary whose log the copy is a prefix of, or 0 if unknown
 * @param positionRequest the latest position request that preceded the observation
 * @param finalEpoch the epoch under which the member cleanly stopped at {@code finalOffset}, or 0
 * @param standbyOffsets on a primary, the offsets that its standbys had confirmed, by member
 * @param following whether a replica is connected to the primary of {@code sourceEpoch}
 * @param reportedDetails the details, or null if the agent or the cluster is below feature level 4
 */
public record ReplicaReport(
    long sequence,
    String dataId,
    long offset,
    long sourceEpoch,
    long positionRequest,
    long finalEpoch,
    long finalOffset,
    Map<String, Long> standbyOffsets,
    boolean following,
    @Nullable ReplicaDetails reportedDetails) {
  /** The value for a member that has not reported. */
  public static final ReplicaReport NONE =
      new ReplicaReport(0, "", 0, 0, 0, 0, 0, Map.of(), false, null);

  public ReplicaReport {
    standbyOffsets = Collections.unmodifiableSortedMap(new TreeMap<>(standbyOffsets));
  }

  public boolean hasData() {
    return !dataId.isEmpty();
  }

  /** Returns the details, with defaults if there are none. */
  public ReplicaDetails details() {
    return Objects.requireNonNullElse(reportedDetails, ReplicaDetails.NONE);
  }

  public long appliedOffset() {
    return Math.min(offset, details().appliedOffset().orElse(offset));
  }

  public ReplicaReport withSequence(long next) {
    return with(next, standbyOffsets);
  }

  public ReplicaReport withoutStandbys() {
    return with(sequence, Map.of());
  }

  private ReplicaReport with(long nextSequence, Map<String, Long> standbys) {
    return new ReplicaReport(
        nextSequence,
        dataId,
        offset,
        sourceEpoch,
        positionRequest,
        finalEpoch,
        finalOffset,
        standbys,
        following,
        reportedDetails);
  }
}
