package io.baton.agent.internal.protocol;

/**
 * Tracks the highest revision in any message from the cluster. Assignments and complete sets below
 * that revision are stale, and must be ignored (protocol rule 13).
 */
final class RevisionGate {
  private long highest;

  long highest() {
    return highest;
  }

  void reset() {
    highest = 0;
  }

  void observe(long revision) {
    highest = Math.max(highest, revision);
  }

  /**
   * Returns whether an assignment with this revision may be applied, and records the revision if
   * so.
   */
  boolean admit(long revision) {
    if (revision < highest) {
      return false;
    }
    highest = revision;
    return true;
  }
}
