package io.baton.jepsen.spring;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * What the database recorded during one step, and the detectors that judge it.
 *
 * <p>The predecessor holds one epoch for the whole step, and the successor a later one, so the
 * writer identifies the epoch. The detectors therefore need nothing that Baton reports.
 *
 * @param writes the step's transactions, in the order of their commit records in the WAL
 * @param rolledBack how many transactions changed a balance and did not commit
 */
record FailoverWrites(
    FailoverStep step, String predecessor, List<BalanceWrite> writes, long rolledBack) {
  FailoverWrites {
    writes = List.copyOf(writes);
  }

  /** Counts the predecessor's commits that follow the successor's first commit. */
  long supersededWrites() {
    return writes.stream().dropWhile(this::byPredecessor).filter(this::byPredecessor).count();
  }

  /** Returns how long the predecessor still worked after the successor's first work began. */
  Duration overlap() {
    Instant predecessorEnded =
        writes.stream()
            .filter(this::byPredecessor)
            .map(BalanceWrite::committed)
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    Instant successorBegan =
        writes.stream()
            .filter(write -> !byPredecessor(write))
            .map(BalanceWrite::began)
            .min(Comparator.naturalOrder())
            .orElse(Instant.MAX);
    return predecessorEnded.isAfter(successorBegan)
        ? Duration.between(successorBegan, predecessorEnded)
        : Duration.ZERO;
  }

  /**
   * Returns whether a planned failover did not wait for the predecessor's work. The fence would
   * hide an overlap from the commits, so work that was rolled back or taken over counts too.
   */
  boolean overlapsAlthoughPlanned() {
    return step.isPlanned() && (!overlap().isZero() || rolledBack > 0 || jobWrites(false) > 0);
  }

  String summary() {
    return "%-22s job steps %2d + %2d, superseded writes %3d, overlap %5d ms, rolled back %d"
        .formatted(
            step.label(),
            jobWrites(true),
            jobWrites(false),
            supersededWrites(),
            overlap().toMillis(),
            rolledBack);
  }

  private long jobWrites(boolean ofPredecessor) {
    return writes.stream()
        .filter(
            write -> write.work().equals(BalanceWrite.JOB) && byPredecessor(write) == ofPredecessor)
        .count();
  }

  private boolean byPredecessor(BalanceWrite write) {
    return write.writer().equals(predecessor);
  }
}
