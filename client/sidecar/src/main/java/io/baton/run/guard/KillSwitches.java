package io.baton.run.guard;

import io.baton.run.os.Descendants;
import io.baton.run.os.KillSwitch;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Keeps a {@link KillSwitch} on each process group below the guard, so that the command dies with
 * the guard even if the supervisor is dead too. Thread-safe.
 *
 * <p>A program's own group gets its switch at the start. The kernel does not announce new groups,
 * such as a daemon's, so a thread looks for them: often after the start of a command, and then once
 * a second. The guard's loop does not search, because a large command would delay the deadline.
 */
final class KillSwitches {
  private static final long FIRST_INTERVAL_MILLIS = 20;
  private static final long LONGEST_INTERVAL_MILLIS = 1_000;

  private final Map<Integer, KillSwitch> switches = new HashMap<>();
  private final GuardLog log;
  private long intervalMillis = LONGEST_INTERVAL_MILLIS;
  private boolean failureIsLogged;

  private KillSwitches(GuardLog log) {
    this.log = log;
  }

  static KillSwitches start(GuardLog log) {
    KillSwitches created = new KillSwitches(log);
    Thread thread = new Thread(created::searchForever, "kill-switches");
    thread.setDaemon(true);
    thread.start();
    return created;
  }

  /** Covers the group of a child that leads a session, and has not been reaped. */
  synchronized void cover(int child) {
    KillSwitch ofFormerGroup = switches.remove(child);
    if (ofFormerGroup != null) {
      ofFormerGroup.release();
    }
    add(child, () -> true);
  }

  /** Searches more often for a while, because a command that daemonizes does so at its start. */
  synchronized void expectNewGroups() {
    intervalMillis = FIRST_INTERVAL_MILLIS;
    notifyAll();
  }

  private void searchForever() {
    try {
      while (true) {
        awaitNextSearch();
        releaseEmptyGroups();
        search();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @SuppressWarnings("WaitNotInLoop") // An early search does no harm.
  private synchronized void awaitNextSearch() throws InterruptedException {
    wait(intervalMillis);
    intervalMillis = Math.min(intervalMillis * 3 / 2, LONGEST_INTERVAL_MILLIS);
  }

  private synchronized void releaseEmptyGroups() {
    for (Iterator<KillSwitch> each = switches.values().iterator(); each.hasNext(); ) {
      KillSwitch next = each.next();
      if (next.isGroupEmpty()) {
        next.release();
        each.remove();
      }
    }
  }

  /**
   * Visits parents before their children. A descendant's group has only descendants in it, because
   * a group lies within one session, and each program that the guard starts has a new one.
   */
  private void search() {
    Deque<Integer> pending = new ArrayDeque<>(children(ThisProcess.PID));
    while (!pending.isEmpty()) {
      int pid = pending.remove();
      int group = ProcessInfo.group(pid);
      // A child that is just being started is still in the guard's group.
      if (group > 0 && group != ThisProcess.PID && !isCovered(group)) {
        add(group, () -> Descendants.isDescendant(pid) && ProcessInfo.group(pid) == group);
      }
      pending.addAll(children(pid));
    }
  }

  private static List<Integer> children(int pid) {
    return ProcessInfo.childPids(pid).orElse(List.of());
  }

  private synchronized boolean isCovered(int group) {
    return switches.containsKey(group);
  }

  private void add(int group, BooleanSupplier isIntendedGroup) {
    try {
      Optional<KillSwitch> armed = KillSwitch.arm(group, isIntendedGroup);
      if (armed.isPresent()) {
        keep(group, armed.get());
      }
    } catch (IOException e) {
      logFailure(e);
    }
  }

  private synchronized void keep(int group, KillSwitch armed) {
    if (switches.putIfAbsent(group, armed) != null) {
      armed.release();
    }
  }

  private synchronized void logFailure(IOException failure) {
    if (!failureIsLogged) {
      failureIsLogged = true;
      log.println(
          "baton: guard: cannot make the kernel kill the command if supervisor and guard die"
              + " together ("
              + failure.getMessage()
              + "); use --containment pid-namespace");
    }
  }
}
