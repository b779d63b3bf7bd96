package io.baton.run.guard;

import io.baton.run.os.Descendants;
import io.baton.run.os.Descriptor;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Manages the guard process, which is a child of the supervisor. If the guard dies, the command's
 * processes become the supervisor's children, and this class kills them. Thread-safe.
 *
 * <p>The supervisor can have unrelated children. It inherits the children of a shell that started
 * it with {@code exec}, and it adopts a container's orphans if it is PID 1. Unrelated children are
 * reaped, but never signalled. While the guard lives, every child but a guard is unrelated.
 *
 * <p>Children are listed once per second, so an unrelated one from the guard's last second may be
 * killed too. Sparing every uncertain process could leave the command running.
 */
final class GuardProcess {
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  /** The unreaped guards of this process, which must not take each other for leftovers. */
  private static final Set<Integer> GUARDS = new HashSet<>();

  private final Containment containment;
  private final int ownSession = ProcessInfo.of(ThisProcess.PID).orElseThrow().session();
  private final Set<String> unrelated = new HashSet<>();
  private final int pid;

  /** In a PID namespace, {@link #pid} belongs to {@code unshare}, and this is its child. */
  private int namespacedPid;

  private boolean reaped;
  private boolean exitedCleanly;

  GuardProcess(Containment containment, Descriptor socket, List<Integer> commandDescriptors)
      throws IOException {
    this.containment = containment;
    ThisProcess.becomeSubreaper();
    childrenExceptGuards().forEach(child -> unrelated.add(child.identity()));
    synchronized (GUARDS) {
      pid = GuardLauncher.launch(containment, socket, commandDescriptors);
      GUARDS.add(pid);
    }
  }

  private static List<ProcessInfo> childrenExceptGuards() {
    synchronized (GUARDS) {
      return Descendants.childrenOf(ThisProcess.PID).stream()
          .filter(child -> !GUARDS.contains(child.pid()))
          .toList();
    }
  }

  /** Spares the children in this process's session, because the JVM waits for those. */
  static void reapAdopted() {
    int session = ProcessInfo.of(ThisProcess.PID).orElseThrow().session();
    for (ProcessInfo child : childrenExceptGuards()) {
      if (child.exited() && child.session() != session) {
        var _ = ThisProcess.reap(child.pid());
      }
    }
  }

  /** Returns the PID of a guard that has started, or 0 if it has died. */
  synchronized int guardPid() {
    if (reaped || containment != Containment.PID_NAMESPACE) {
      return reaped ? 0 : pid;
    }
    if (namespacedPid == 0) {
      Descendants.childrenOf(pid).forEach(guard -> namespacedPid = guard.pid());
    }
    return namespacedPid;
  }

  /** Resumes the guard, in case it was stopped by a signal. */
  synchronized void resume() {
    if (!reaped) {
      ThisProcess.signalChildGroup(pid, Signal.CONT);
    }
  }

  /** Kills the guard itself. */
  synchronized void kill() {
    if (!reaped) {
      ThisProcess.signalChildGroup(pid, Signal.KILL);
    }
  }

  /** Kills the guard's descendants directly, without a request to the guard. */
  synchronized void killDescendants() {
    if (reaped) {
      return;
    }
    if (containment == Containment.PID_NAMESPACE) {
      Descendants.childrenOf(pid).forEach(guard -> Descendants.killBelow(guard.pid()));
    } else {
      Descendants.killBelow(pid);
    }
  }

  /** Reaps unrelated children that have exited, and records the others. */
  synchronized void trackUnrelatedChildren() {
    if (reaped || (unrelated.isEmpty() && ThisProcess.PID != 1)) {
      return;
    }
    List<ProcessInfo> children = childrenExceptGuards();
    // The list may include the command's processes if the guard died while the list was being read.
    reapGuard();
    if (!reaped) {
      unrelated.clear();
      for (ProcessInfo child : children) {
        if (ThisProcess.reap(child.pid()).isEmpty()) {
          unrelated.add(child.identity());
        }
      }
    }
  }

  /** Kills the guard and all that it leaves behind, and returns when none of it is left. */
  void killAll() {
    while (!tryToKillAll()) {
      LockSupport.parkNanos(RECHECK_NANOS);
    }
  }

  private synchronized boolean tryToKillAll() {
    if (containment == Containment.PID_NAMESPACE && !reaped) {
      // unshare exits by itself, once the kernel has emptied the namespace.
      Descendants.killBelow(pid);
      resume();
    } else {
      kill();
    }
    reapGuard();
    if (!reaped || exitedCleanly) {
      return reaped;
    }
    boolean empty = true;
    for (ProcessInfo child : childrenExceptGuards()) {
      if (wasLeftByGuard(child)) {
        Descendants.killTree(child.pid());
        var _ = ThisProcess.reap(child.pid());
        empty = false;
      }
    }
    return empty;
  }

  private boolean wasLeftByGuard(ProcessInfo child) {
    if (containment == Containment.PID_NAMESPACE) {
      // If unshare was killed, this is the guard itself. No other process can leave the namespace.
      return child.session() == pid;
    }
    // The guard has its own session, so no process of the command can be in the supervisor's.
    return child.session() != ownSession && !unrelated.contains(child.identity());
  }

  private void reapGuard() {
    if (!reaped) {
      Optional<ExitStatus> status;
      synchronized (GUARDS) {
        status = ThisProcess.reap(pid);
        status.ifPresent(_ -> GUARDS.remove(pid));
      }
      reaped = status.isPresent();
      // The guard exits with status 0 only if it has no descendants.
      exitedCleanly = reaped && status.get().isSuccess();
    }
  }
}
