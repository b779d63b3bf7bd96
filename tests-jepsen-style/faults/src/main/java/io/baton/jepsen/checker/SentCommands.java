package io.baton.jepsen.checker;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts the commands with which the run's operators have tried to move each slot, whatever their
 * outcome. Record a command before it is sent. Thread-safe.
 */
public final class SentCommands {
  /** A command that moves a slot. Its name is that of the cause in the history. */
  public enum Kind {
    SWITCHOVER,
    REVOKED,
    FAILOVER
  }

  private record Key(Kind kind, SlotName slot) {}

  private final Map<Key, Integer> unclaimed = new HashMap<>();

  public synchronized void record(Kind kind, String group, int slot) {
    unclaimed.merge(new Key(kind, new SlotName(group, slot)), 1, Integer::sum);
  }

  /** Attributes one move to a command. Returns false if no such command is left. */
  synchronized boolean claim(Kind kind, SlotName slot) {
    Key key = new Key(kind, slot);
    int left = unclaimed.getOrDefault(key, 0);
    unclaimed.put(key, Math.max(0, left - 1));
    return left > 0;
  }
}
