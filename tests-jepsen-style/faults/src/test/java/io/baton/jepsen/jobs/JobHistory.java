package io.baton.jepsen.jobs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What happened to the due times, and whether that keeps the guarantees.
 *
 * @param starts how often each due time started, according to the database
 * @param commits how often each due time committed, according to the database
 * @param reported the due times that Baton reported as missed, failed or interrupted
 */
record JobHistory(
    Map<DueTime, Integer> starts, Map<DueTime, Integer> commits, Set<DueTime> reported) {
  /** The outcome of a due time. The first that applies counts. */
  enum Outcome {
    COMMITTED,
    REPORTED,
    /** It started, and ended without a commit or a report. A later run does not excuse that. */
    LOST,
    /** It never started, but a later due time of the job did. */
    SUPERSEDED,
    SKIPPED
  }

  Outcome outcome(DueTime due) {
    if (commits.containsKey(due)) {
      return Outcome.COMMITTED;
    } else if (reported.contains(due)) {
      return Outcome.REPORTED;
    } else if (starts.containsKey(due)) {
      return Outcome.LOST;
    }
    return starts.keySet().stream()
            .anyMatch(other -> other.job().equals(due.job()) && other.millis() > due.millis())
        ? Outcome.SUPERSEDED
        : Outcome.SKIPPED;
  }

  long count(List<DueTime> dueTimes, Outcome outcome) {
    return dueTimes.stream().filter(due -> outcome(due) == outcome).count();
  }

  boolean startedTwice(DueTime due) {
    return starts.getOrDefault(due, 0) > 1;
  }

  boolean committedTwice(DueTime due) {
    return commits.getOrDefault(due, 0) > 1;
  }

  /** Returns whether no run or report of these due times is still to be expected. */
  boolean isSettled(JobKind kind, List<DueTime> dueTimes) {
    return count(dueTimes, Outcome.SKIPPED) == 0
        && (!kind.usesBaton() || count(dueTimes, Outcome.LOST) == 0);
  }

  /** Returns the guarantees of Baton that were broken. */
  List<String> violations(JobKind kind, List<DueTime> dueTimes) {
    List<String> violations = new ArrayList<>();
    for (DueTime due : dueTimes) {
      if (kind != JobKind.SPRING_RETRY && startedTwice(due)) {
        violations.add(due + " started twice");
      }
      if (committedTwice(due)) {
        violations.add(due + " committed twice");
      }
      if (outcome(due) == Outcome.LOST || outcome(due) == Outcome.SKIPPED) {
        violations.add(due + " was neither completed nor reported");
      }
    }
    return violations;
  }
}
