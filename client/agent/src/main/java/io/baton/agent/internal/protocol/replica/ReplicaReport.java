package io.baton.agent.internal.protocol.replica;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One observation of the member's copy of the data, as it is sent to the coordinators.
 *
 * @param sequence increases whenever another field changes
 * @param dataId the identity of the copy, or an empty string if nothing is known about it now
 * @param sourceEpoch the epoch of the primary whose log this copy is a prefix of, or 0 if unknown
 * @param positionRequest the latest request for positions that preceded the observation
 * @param finalEpoch the epoch that this member ended cleanly at {@code finalOffset}, or 0
 * @param standbyOffsets on a primary, the offsets that its standbys have confirmed
 * @param details null until a coordinator has sent a view
 */
public record ReplicaReport(
    long sequence,
    String dataId,
    long offset,
    long sourceEpoch,
    boolean following,
    long positionRequest,
    long finalEpoch,
    long finalOffset,
    Map<String, Long> standbyOffsets,
    @Nullable ReplicaDetails details) {
  public ReplicaReport {
    standbyOffsets = Collections.unmodifiableMap(new TreeMap<>(standbyOffsets));
  }

  /** Returns whether the reports are equal apart from their sequence numbers and offsets. */
  boolean differsOnlyInOffsets(ReplicaReport other) {
    return dataId.equals(other.dataId)
        && sourceEpoch == other.sourceEpoch
        && following == other.following
        && positionRequest == other.positionRequest
        && finalEpoch == other.finalEpoch
        && Objects.equals(stableDetails(), other.stableDetails());
  }

  private @Nullable ReplicaDetails stableDetails() {
    return details == null ? null : details.withoutOffset();
  }
}
