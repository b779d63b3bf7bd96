package io.baton.simulation.invariant;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a voter whose replacement has been committed counts in no later election or commit,
 * and that no current voter exits because it wrongly considers itself replaced.
 */
public final class ReplacedDisksNeverCount extends Invariant {
  private final Map<String, Long> replacedInTerm = new HashMap<>();

  public void onReplaced(String voter, long term) {
    replacedInTerm.putIfAbsent(voter, term);
  }

  /**
   * Checks a member of a majority. Leaders of earlier terms may still receive delayed responses.
   */
  public void onCounted(String voter, long term) {
    Long replaced = replacedInTerm.get(voter);
    if (replaced != null && term >= replaced) {
      recordViolation(
          "%s was replaced in term %d, but counted again in term %d"
              .formatted(voter, replaced, term));
    }
  }

  /** Checks a coordinator that exits because it considers its directory replaced. */
  public void onExit(String voter, boolean isVoter) {
    if (isVoter) {
      recordViolation(voter + " exited as replaced, but is a voter");
    }
  }
}
