package io.baton.agent.internal.protocol;

import java.util.TreeMap;

/**
 * Records the highest epoch that each slot of a group has used, across all memberships, so that the
 * member is never activated twice under one epoch (protocol rule 13).
 */
final class UsedEpochs {
  private final TreeMap<Integer, Long> highest = new TreeMap<>();

  boolean isUsed(int slot, long epoch) {
    return epoch <= highest.getOrDefault(slot, 0L);
  }

  /** Returns the highest used epoch of all slots, or 0 if none has been used. */
  long highest() {
    return highest.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  void markUsed(int slot, long epoch) {
    highest.merge(slot, epoch, Math::max);
  }
}
