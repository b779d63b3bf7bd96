package io.baton.run.stuck;

import io.baton.run.os.Descendants;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThreadState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The states and system calls of a program's threads at one moment. It has the names of processes
 * and threads, but no arguments or other values.
 */
public record ProcessEvidence(List<ThreadState> threads) {
  private static final int MAX_PROCESSES = 200;
  private static final int MAX_LOG_LINES = 100;
  private static final int SUMMARY_ENTRIES = 5;

  /** The calls in which idle threads wait too, so that they say little about a hang. */
  private static final Set<String> IDLE_CALLS =
      Set.of(
          ("futex futex_waitv poll ppoll select pselect6 epoll_wait epoll_pwait epoll_pwait2 accept"
                  + " accept4 nanosleep clock_nanosleep pause rt_sigsuspend rt_sigtimedwait"
                  + " restart_syscall io_uring_enter")
              .split(" ", -1));

  public ProcessEvidence {
    threads = List.copyOf(threads);
  }

  /** Reads these processes and their descendants. Those that are gone or hidden are left out. */
  public static ProcessEvidence ofTrees(List<Integer> roots) {
    return new ProcessEvidence(
        withDescendants(roots).stream().flatMap(pid -> ThreadState.allOf(pid).stream()).toList());
  }

  /** Returns a bounded number of these processes and their descendants, parents first. */
  static List<Integer> withDescendants(List<Integer> roots) {
    List<Integer> pids = new ArrayList<>(roots);
    for (int i = 0; i < Math.min(pids.size(), MAX_PROCESSES); i++) {
      childrenOf(pids.get(i)).stream().filter(child -> !pids.contains(child)).forEach(pids::add);
    }
    return pids.subList(0, Math.min(pids.size(), MAX_PROCESSES));
  }

  /** Returns the PIDs of a process's children. */
  public static List<Integer> childrenOf(int pid) {
    return ProcessInfo.childPids(pid)
        .orElseGet(() -> Descendants.childrenOf(pid).stream().map(ProcessInfo::pid).toList());
  }

  /** Returns the most telling few threads in one line, which is empty if none could be read. */
  public String summary() {
    return mostTellingFirst().stream()
        .map(thread -> subject(thread) + " " + thread.activity())
        .distinct()
        .limit(SUMMARY_ENTRIES)
        .collect(Collectors.joining("; "));
  }

  /** Returns a line for each thread, for the member's log. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (ThreadState thread : mostTellingFirst()) {
      if (lines.size() == MAX_LOG_LINES) {
        lines.add("  and " + (threads.size() - MAX_LOG_LINES) + " more threads");
        break;
      }
      String id = thread.id() == thread.pid() ? "" : ", thread " + thread.id();
      lines.add("  process " + thread.pid() + id + " (" + thread.name() + ") " + thread.activity());
    }
    return lines;
  }

  private static String subject(ThreadState thread) {
    return thread.id() == thread.pid() ? thread.name() : "thread " + thread.name();
  }

  private List<ThreadState> mostTellingFirst() {
    return threads.stream().sorted(Comparator.comparingInt(ProcessEvidence::rank)).toList();
  }

  private static int rank(ThreadState thread) {
    if (thread.isUninterruptible()) {
      return 0;
    } else if (thread.isStopped()) {
      return thread.id() == thread.pid() ? 0 : 4;
    } else if (thread.state() == 'R'
        || !(thread.systemCall().isEmpty() || IDLE_CALLS.contains(thread.systemCall()))) {
      return 1;
    }
    return thread.id() == thread.pid() ? 2 : 3;
  }
}
