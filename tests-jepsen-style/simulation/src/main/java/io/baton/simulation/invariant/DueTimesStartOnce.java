package io.baton.simulation.invariant;

import io.baton.simulation.tracking.JobLedger;

/**
 * Checks that a due time starts no more often than its job's attempts allow, and never under a
 * claim that follows its recorded success or a run of a later due time. It counts the tasks that
 * really started, not the attempts in the record.
 */
public final class DueTimesStartOnce extends Invariant {
  /** Checks a start that has just been added to the ledger. */
  public void onStart(JobLedger ledger, long epoch, long dueMillis) {
    String start = ledger + " started the due time " + dueMillis;
    long starts =
        ledger.started.values().stream().filter(each -> each.dueMillis() == dueMillis).count();
    var previous = ledger.started.lowerEntry(epoch);
    if (starts > ledger.job.options().maxAttempts()) {
      recordViolation(start + " " + starts + " times");
    } else if (epoch > ledger.succeeded.getOrDefault(dueMillis, Long.MAX_VALUE)) {
      recordViolation(start + " after its success was recorded");
    } else if (!ledger.wasAhead
        && previous != null
        && previous.getValue().dueMillis() > dueMillis) {
      recordViolation(start + " after the due time " + previous.getValue().dueMillis());
    }
  }

  public void onUnrecordedStart(long epoch) {
    recordViolation("a run started under epoch " + epoch + ", which no run record has had");
  }
}
