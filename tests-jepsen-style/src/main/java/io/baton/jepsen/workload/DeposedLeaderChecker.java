package io.baton.jepsen.workload;

import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import io.baton.jepsen.workload.Acknowledgements.Sent;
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
  public List<String> violations(List<AcknowledgedResponse> answers) {
    List<String> violations = new ArrayList<>();
    for (AcknowledgedResponse answer : answers) {
      if (isConfirmedAlone(answer)) {
        violations.add(
            "%s acknowledged a %s that was sent %.1f ms after it was partitioned"
                .formatted(leader, answer.kind(), sinceCut(answer.sentNanos())));
      }
      if (answer.isStale()) {
        violations.add(
            "%s returned revision %d for a read sent %.1f ms after the partition, when %d had already been acknowledged"
                .formatted(
                    answer.node(),
                    answer.revision(),
                    sinceCut(answer.sentNanos()),
                    answer.floor()));
      }
    }
    return violations;
  }

  /** Returns how many requests of the given kind were sent to the leader during the partition. */
  public long sentMeanwhile(List<Sent> requests, Kind kind) {
    return requests.stream()
        .filter(r -> r.kind() == kind && r.node().equals(leader) && isMeanwhile(r.nanos()))
        .count();
  }

  /**
   * Returns the first command that was sent to another coordinator and acknowledged during the
   * partition.
   */
  public Optional<AcknowledgedResponse> firstCommandElsewhere(List<AcknowledgedResponse> answers) {
    return answers.stream()
        .filter(a -> a.kind() == Kind.COMMAND && !a.node().equals(leader))
        .filter(a -> isMeanwhile(a.sentNanos()) && a.answeredNanos() - healNanos < 0)
        .findFirst();
  }

  /** Returns the milliseconds from the start of the partition to the given time. */
  public double sinceCut(long nanos) {
    return (nanos - cutNanos) / 1e6;
  }

  private boolean isConfirmedAlone(AcknowledgedResponse answer) {
    return answer.node().equals(leader)
        && isMeanwhile(answer.sentNanos())
        && answer.answeredNanos() - healNanos < 0;
  }

  private boolean isMeanwhile(long nanos) {
    return nanos - cutNanos >= 0 && nanos - healNanos < 0;
  }
}
