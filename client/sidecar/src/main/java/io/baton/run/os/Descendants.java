package io.baton.run.os;

import com.sun.jna.NativeLong;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Lists and kills the descendants of this process, by the kernel's parent links.
 *
 * <p>A signal never reaches a process that reused a PID. A direct child keeps its PID until this
 * process reaps it, so the caller must not reap concurrently. Any other descendant is pinned with a
 * pidfd first, and signalled through it after its ancestry has been verified.
 */
public final class Descendants {
  private static final int SYS_PIDFD_SEND_SIGNAL = 424;
  private static final int SYS_PIDFD_OPEN = 434;

  private Descendants() {}

  /** Returns the direct children of a process, including those that are not reaped yet. */
  public static List<ProcessInfo> childrenOf(int pid) {
    List<ProcessInfo> children = new ArrayList<>();
    Optional<ProcessHandle> parent = ProcessHandle.of(pid);
    if (parent.isPresent()) {
      for (int child : pids(parent.get().children())) {
        ProcessInfo.of(child).ifPresent(children::add);
      }
    }
    return children;
  }

  /** Sends SIGKILL to a direct child, its process group and all of its descendants. */
  public static void killTree(int child) {
    // List the descendants before the kill. Once the child has exited, its children are no longer
    // listed under it.
    List<Integer> below = descendantsOf(child);
    ThisProcess.signalChild(child, Signal.KILL);
    ThisProcess.signalChildGroup(child, Signal.KILL);
    below.forEach(Descendants::killIfDescendant);
  }

  /** Sends SIGKILL to everything below a descendant, but not to that process itself. */
  public static void killBelow(int pid) {
    descendantsOf(pid).forEach(Descendants::killIfDescendant);
  }

  /** Returns the sessions of a process's descendants. */
  public static Set<Integer> sessionsBelow(int pid) {
    Set<Integer> sessions = new HashSet<>();
    for (int descendant : descendantsOf(pid)) {
      ProcessInfo.of(descendant).ifPresent(process -> sessions.add(process.session()));
    }
    return sessions;
  }

  private static List<Integer> descendantsOf(int pid) {
    Optional<ProcessHandle> root = ProcessHandle.of(pid);
    return root.isPresent() ? pids(root.get().descendants()) : List.of();
  }

  private static List<Integer> pids(Stream<ProcessHandle> processes) {
    List<Integer> pids = new ArrayList<>();
    for (Iterator<ProcessHandle> each = processes.iterator(); each.hasNext(); ) {
      pids.add((int) each.next().pid());
    }
    return pids;
  }

  /**
   * Kills the process if it is still a descendant. Does nothing if the kernel has no pidfds (before
   * Linux 5.3). The process then becomes a direct child when its parent has exited, and the caller
   * kills it in a later pass.
   */
  private static void killIfDescendant(int pid) {
    signalIf(pid, Signal.KILL, () -> isDescendant(pid));
  }

  /**
   * Signals a descendant, unless it is gone. Does nothing if the kernel has no pidfds, or if this
   * process lacks the permission.
   */
  public static void signal(ProcessInfo descendant, Signal signal) {
    signalIf(descendant.pid(), signal, () -> descendant.reread().isPresent());
  }

  private static void signalIf(int pid, Signal signal, BooleanSupplier isIntendedProcess) {
    int pidfd = syscall(SYS_PIDFD_OPEN, pid, 0);
    if (pidfd >= 0) {
      if (isIntendedProcess.getAsBoolean()) {
        var _ = syscall(SYS_PIDFD_SEND_SIGNAL, pidfd, signal.number());
      }
      Libc.close(pidfd);
    }
  }

  /** Returns whether a process is running below this one. */
  public static boolean isDescendant(int pid) {
    Optional<ProcessInfo> process = ProcessInfo.of(pid);
    while (process.isPresent() && process.get().parent() != ThisProcess.PID) {
      process = process.get().readParent();
    }
    return process.isPresent();
  }

  static int syscall(int number, int first, int second) {
    NativeLong zero = new NativeLong(0);
    return Libc.syscall(
            new NativeLong(number), new NativeLong(first), new NativeLong(second), zero, zero)
        .intValue();
  }
}
