package io.baton.run.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.baton.agent.internal.witness.ProcessStat;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A process's entry in {@code /proc/PID/stat}.
 *
 * @param startTicks when it started; with the PID, this identifies the process
 * @param stopped whether a signal such as SIGSTOP has paused it
 * @param exited whether all of its threads have terminated, although it has not been reaped
 * @param name the first 15 bytes of its program's name
 */
public record ProcessInfo(
    int pid,
    int parent,
    int session,
    long startTicks,
    boolean stopped,
    boolean exited,
    String name) {
  /** Reads the process's entry; empty if the process is gone. */
  public static Optional<ProcessInfo> of(int pid) {
    return stat(pid)
        .map(stat ->
            new ProcessInfo(
                pid,
                stat.parent(),
                stat.session(),
                stat.startTicks(),
                stat.state() == 'T',
                (stat.state() == 'Z' || stat.state() == 'X') && stat.threads() <= 1,
                stat.name()));
  }

  static Optional<ProcessStat> stat(int pid) {
    String text = read(pid, "stat");
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(ProcessStat.parse(text));
    } catch (IOException e) {
      // An empty result would claim that the process is gone.
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the time since the process was forked. */
  public Duration age() {
    // On every architecture that has a JDK, /proc counts 100 ticks per second.
    return Duration.ofNanos(KernelTimer.nowNanos()).minusMillis(10 * startTicks);
  }

  /** Returns whether a process has this PID, even one that {@code /proc} hides. */
  public static boolean exists(int pid) {
    return Libc.kill(pid, 0) == 0 || Libc.errno() != Libc.ESRCH;
  }

  /** Returns the ID of a process's group, or -1 if the process is gone. */
  public static int group(int pid) {
    return Libc.getpgid(pid);
  }

  /**
   * Returns the PIDs of a process's children, even of those that {@code /proc} hides. A list that
   * is read while children exit may be incomplete.
   *
   * @return empty if the process is gone or hidden, or if the kernel does not list children
   */
  public static Optional<List<Integer>> childPids(int pid) {
    String[] threads = new File("/proc/" + pid + "/task").list();
    if (threads == null || !new File("/proc/" + pid + "/task/" + pid + "/children").canRead()) {
      return Optional.empty();
    }
    List<Integer> children = new ArrayList<>();
    for (String thread : threads) {
      for (String child : read(pid, "task/" + thread + "/children").split(" ", -1)) {
        if (!child.isEmpty()) {
          children.add(Integer.valueOf(child));
        }
      }
    }
    return Optional.of(children);
  }

  /** Returns the children that {@code /proc} shows, including those that are not reaped yet. */
  public List<ProcessInfo> children() {
    List<ProcessInfo> children = new ArrayList<>();
    for (int child : childPids(pid).orElse(List.of())) {
      of(child).filter(each -> each.parent == pid).ifPresent(children::add);
    }
    return reread().isPresent() ? children : List.of();
  }

  /** Returns the children if the process's only thread is blocked until one exits, or else none. */
  public List<ProcessInfo> awaitedChildren() {
    // The status counts context switches, so it changes if the process has run in between.
    String status = read(pid, "status");
    if (!status.contains("\nThreads:\t1\n") || !isWaitingForChild()) {
      return List.of();
    }
    List<ProcessInfo> children = children();
    return isWaitingForChild() && read(pid, "status").equals(status) ? children : List.of();
  }

  /** Some shells wait for SIGCHLD in {@code sigsuspend}. */
  private boolean isWaitingForChild() {
    String function = read(pid, "wchan");
    return function.equals("do_wait") || function.contains("sigsuspend");
  }

  /** Reads the entry again; empty if the process is gone, even if another one has its PID. */
  public Optional<ProcessInfo> reread() {
    return of(pid).filter(current -> current.startTicks == startTicks);
  }

  /** Reads the parent's entry; empty if the parent is gone. */
  public Optional<ProcessInfo> readParent() {
    // A parent that is younger than its child is an unrelated process that has reused the real
    // parent's PID.
    return of(parent).filter(candidate -> candidate.startTicks <= startTicks);
  }

  /** Returns a hexadecimal mask of {@code /proc/PID/status}, or 0 if the process is gone. */
  public static long statusMask(int pid, String field) {
    String status = read(pid, "status");
    int start = status.indexOf("\n" + field + ":");
    if (start < 0) {
      return 0;
    }
    String value = status.substring(start + field.length() + 2, status.indexOf('\n', start + 1));
    return Long.parseUnsignedLong(value.strip(), 16);
  }

  /** Returns whether the process's main thread is blocked in {@code sigwait} or a variant of it. */
  public static boolean isWaitingForSignal(int pid) {
    return read(pid, "wchan").contains("sigtimedwait");
  }

  /** Returns a value that no other process has, even one that reuses the PID. */
  public String identity() {
    return pid + "@" + startTicks;
  }

  /** Returns a file of {@code /proc/PID}, or an empty string if the process is gone. */
  public static String read(int pid, String file) {
    try (InputStream input = new FileInputStream("/proc/" + pid + "/" + file)) {
      return new String(input.readAllBytes(), ISO_8859_1);
    } catch (IOException processIsGone) {
      return "";
    }
  }
}
