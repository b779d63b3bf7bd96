package io.baton.jepsen.workload;

import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import io.baton.jepsen.workload.Acknowledgements.SentRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the responses from a period in which the leader was partitioned from its peers, but not
 * from its clients. Performs no I/O.
 *
 * @param leader the coordinator that was partitioned
 * @param cutNanos the start of the partition; nothing that was sent from then on reached the peers
 *     before {@code healNanos}
 * @param healNanos the end of the partition
 */
public record DeposedLeaderChecker(String leader, long cutNanos, long healNanos) {
  /** Describes each violation. */
  public List<String> violations(List<AcknowledgedResponse> responses) {
    List<String> violations = new ArrayList<>();
    for (AcknowledgedResponse response : responses) {
      if (isAcknowledgedWithoutQuorum(response)) {
        violations.add(
            "%s acknowledged a %s that was sent %.1f ms after it was partitioned"
                .formatted(leader, response.kind(), millisSinceCut(response.sentNanos())));
      }
      if (response.isStale()) {
        violations.add(
            "%s returned revision %d for a read sent %.1f ms after the partition, when %d had already been acknowledged"
                .formatted(
                    response.node(),
                    response.revision(),
                    millisSinceCut(response.sentNanos()),
                    response.floor()));
      }
    }
    return violations;
  }

  /** Returns how many requests of the given kind were sent to the leader during the partition. */
  public long countSentDuringPartition(List<SentRequest> requests, Kind kind) {
    return requests.stream()
        .filter(r -> r.kind() == kind && r.node().equals(leader) && isDuringPartition(r.nanos()))
        .count();
  }

  /**
   * Returns the first command that was sent to another coordinator and acknowledged during the
   * partition.
   */
  public Optional<AcknowledgedResponse> firstCommandElsewhere(
      List<AcknowledgedResponse> responses) {
    return responses.stream()
        .filter(a -> a.kind() == Kind.COMMAND && !a.node().equals(leader))
        .filter(a -> isDuringPartition(a.sentNanos()) && a.receivedNanos() - healNanos < 0)
        .findFirst();
  }

  /** Returns the milliseconds from the start of the partition to the given time. */
  public double millisSinceCut(long nanos) {
    return (nanos - cutNanos) / 1e6;
  }

  private boolean isAcknowledgedWithoutQuorum(AcknowledgedResponse response) {
    return response.node().equals(leader)
        && isDuringPartition(response.sentNanos())
        && response.receivedNanos() - healNanos < 0;
  }

  private boolean isDuringPartition(long nanos) {
    return nanos - cutNanos >= 0 && nanos - healNanos < 0;
  }
}
