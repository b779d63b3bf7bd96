package io.baton.agent.internal.witness;

import io.baton.agent.internal.concurrent.AsyncLog;
import java.io.IOException;
import java.io.Writer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@linkplain WitnessLauncher witness's shell} running as a child of this process, for as
 * long as any agent has a report. All agents share the shell, and the one thread that writes to it
 * and restarts it. The secrets travel through the shell's standard input, whose end wakes the
 * witness. Thread-safe; a frozen shell blocks only that thread.
 */
final class ChildWitness {
  static final ChildWitness OF_THIS_PROCESS = new ChildWitness();

  static final int NO_SLOT = -1;

  private static final long MIN_RESTART_MILLIS = 200;
  private static final long MAX_RESTART_MILLIS = 60_000;

  /** A shell that has run for this long ends a series of failures. */
  private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * An agent's report.
   *
   * @param explicit whether the agent has asked for a witness. That makes the witness resident, and
   *     has the route checked and logged
   */
  record AgentReport(PendingReport report, boolean explicit, AsyncLog log) {}

  /** The entries by their slots, which are reused so that the shell's variables are too. */
  private final Map<Integer, AgentReport> entries = new HashMap<>();

  private final BitSet used = new BitSet();
  private final BitSet unsent = new BitSet();
  private @Nullable Thread thread;
  private @Nullable Process shell;

  /** Replaces the entry in a slot, or adds it for {@link #NO_SLOT}. Returns its slot. */
  synchronized int put(int slot, AgentReport entry) {
    if (thread == null) {
      thread = WitnessMain.startThread(this::keepRunning);
    }
    int chosen = slot == NO_SLOT ? used.nextClearBit(0) : slot;
    used.set(chosen);
    if (!entry.equals(entries.put(chosen, entry))) {
      unsent.set(chosen);
      notifyAll();
    }
    return chosen;
  }

  /** Withdraws a report. After the last one, the shell is killed before this returns. */
  synchronized void remove(int slot) {
    entries.remove(slot);
    used.clear(slot);
    unsent.set(slot);
    if (entries.isEmpty()) {
      thread = null;
      if (shell != null) {
        shell.toHandle().destroyForcibly();
        shell = null;
      }
    }
    notifyAll();
  }

  private void keepRunning() {
    long restartMillis = MIN_RESTART_MILLIS;
    for (AgentReport entry = anyEntry(); entry != null; entry = anyEntry()) {
      long startNanos = System.nanoTime();
      String problem = "has exited";
      boolean resident = hasExplicitEntry();
      try {
        serve(WitnessLauncher.start(entry.report().directory(), resident), resident);
      } catch (IOException | RuntimeException e) {
        problem = "cannot run (" + e + ")";
      }
      if (resident != hasExplicitEntry()) {
        continue;
      }
      if (System.nanoTime() - startNanos > STABLE_NANOS) {
        restartMillis = MIN_RESTART_MILLIS;
      }
      AgentReport remaining = anyEntry();
      if (remaining != null && restartMillis == MIN_RESTART_MILLIS) {
        remaining
            .log()
            .warn(
                "the crash witness "
                    + problem
                    + "; until it has been restarted, a crash is detected only after the TTL");
      }
      pause(restartMillis);
      restartMillis = Math.min(2 * restartMillis, MAX_RESTART_MILLIS);
    }
  }

  /**
   * Sends the entries and their changes, until the witness has exited, is no longer needed, or is
   * of the wrong kind.
   */
  private void serve(Process started, boolean resident) throws IOException {
    try {
      adopt(started);
      var _ = started.onExit().thenRun(this::wake);
      Writer input = started.outputWriter();
      for (var changes = awaitChanges(started);
          !changes.isEmpty() && resident == hasExplicitEntry();
          changes = awaitChanges(started)) {
        for (Map.Entry<Integer, @Nullable AgentReport> change : changes.entrySet()) {
          AgentReport entry = change.getValue();
          input.write(
              change.getKey() + (entry == null ? "" : " " + entry.report().encode()) + "\n");
        }
        input.flush();
        for (AgentReport entry : changes.values()) {
          if (entry != null && entry.explicit()) {
            WitnessMain.startThread(() -> announce(entry, started.pid()));
          }
        }
      }
    } finally {
      started.destroyForcibly();
    }
  }

  private static void announce(AgentReport entry, long pid) {
    String line = "crash witness (PID " + pid + "): " + RouteCheck.check(entry.report().member());
    if (line.contains(RouteCheck.PROBLEM)) {
      entry.log().warn(line);
    } else {
      entry.log().info(line);
    }
  }

  /** A thread is dismissed with the last entry, and another one may have been started since. */
  private synchronized boolean isNeeded() {
    return Thread.currentThread().equals(thread);
  }

  private synchronized @Nullable AgentReport anyEntry() {
    return isNeeded() && !entries.isEmpty() ? entries.values().iterator().next() : null;
  }

  private synchronized boolean hasExplicitEntry() {
    return entries.values().stream().anyMatch(AgentReport::explicit);
  }

  private synchronized void adopt(Process started) {
    if (isNeeded()) {
      shell = started;
      unsent.clear();
      unsent.or(used);
    }
  }

  /** Returns the changed slots, with null for a withdrawal, or none if the shell's time is over. */
  private synchronized Map<Integer, @Nullable AgentReport> awaitChanges(Process started) {
    Map<Integer, @Nullable AgentReport> changes = new TreeMap<>();
    while (isNeeded() && started.isAlive() && unsent.isEmpty()) {
      await(0);
    }
    if (isNeeded() && started.isAlive()) {
      unsent.stream().forEach(slot -> changes.put(slot, entries.get(slot)));
      unsent.clear();
    }
    return changes;
  }

  private synchronized void pause(long millis) {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    for (long left = millis;
        isNeeded() && left > 0;
        left = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime())) {
      await(left);
    }
  }

  @SuppressWarnings("WaitNotInLoop") // The callers have the loops.
  private synchronized void await(long millis) {
    try {
      wait(millis);
    } catch (InterruptedException byTheApplication) {
      // Only the withdrawal of the last report ends this thread.
    }
  }

  private synchronized void wake() {
    notifyAll();
  }
}
