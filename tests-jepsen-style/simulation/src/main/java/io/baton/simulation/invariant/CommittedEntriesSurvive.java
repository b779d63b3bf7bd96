package io.baton.simulation.invariant;

import java.util.function.BiPredicate;

/**
 * Checks that every new leader has all committed log entries, and that no coordinator applies a
 * different entry in their place (guarantee 4: nothing acknowledged is lost).
 */
public final class CommittedEntriesSurvive extends Invariant {
  private long lastIndex;
  private long lastTerm;

  /** Records that a leader has committed an entry of its own term, and thus all earlier entries. */
  public void onCommit(long index, long term) {
    if (index > lastIndex) {
      lastIndex = index;
      lastTerm = term;
    }
  }

  /**
   * Checks a new leader. One that delayed votes have elected for a past term cannot commit
   * anything.
   *
   * @param hasEntry tests whether the leader's log has the entry with an index and a term
   */
  public void onElected(String directory, long term, BiPredicate<Long, Long> hasEntry) {
    if (term >= lastTerm && !hasEntry.test(lastIndex, lastTerm)) {
      recordViolation(
          "%s was elected in term %d without the committed entry %d"
              .formatted(directory, term, lastIndex));
    }
  }

  public void onConflict(long index) {
    recordViolation("coordinators applied different entries at index " + index);
  }
}
