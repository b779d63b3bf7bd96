package io.baton.run.stuck;

import io.baton.run.os.ProcessDetails;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThreadState;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * What a program's processes do at one moment. Two samples, a second apart, give its activity.
 *
 * @param halted the threads of the main process that are stopped, or in an uninterruptible wait
 * @param usage by PID; read only if it matters
 */
public record ProcessSample(List<Halted> halted, Map<Integer, Usage> usage) {
  static final ProcessSample NONE = new ProcessSample(List.of(), Map.of());

  // Per second. Polling a database and logging the retries stay below both.
  private static final long WORKING_TICKS = 4;
  private static final long WORKING_BYTES = 256 * 1024;

  /** Within one wait, the kernel wakes a thread briefly to retry a dead NFS server. */
  private static final long RETRY_SWITCHES = 4;

  /** What the processes have done between two samples. */
  public enum Activity {
    /** They wait as idle ones do, or do little. */
    IDLE,
    /** They compute or read. */
    WORKING,
    /** A thread stays in one uninterruptible wait, but others are doing something. */
    PARTLY_BLOCKED,
    /** A thread stays in one uninterruptible wait, and nothing else happens. */
    BLOCKED,
    /** A signal has stopped the main process. */
    STOPPED,
    /** A debugger has stopped the main process. */
    TRACED
  }

  /** A thread, and its file {@code io}, which is empty if it is hidden. */
  record Halted(ThreadState thread, String io) {
    /** A thread that has gone on in between, as between two calls of fsync, has other counters. */
    boolean continues(Halted earlier) {
      return thread.id() == earlier.thread.id()
          && thread.state() == earlier.thread.state()
          && io.equals(earlier.io)
          && thread.switches() - earlier.thread.switches() <= (io.isEmpty() ? 0 : RETRY_SWITCHES);
    }
  }

  /** A process's totals. Those of its children that have exited are left out of the CPU time. */
  record Usage(long cpuTicks, long readBytes, long writtenBytes) {
    // Positions in /proc/PID/stat, counted from the field after the name.
    private static final int USER_TIME = 11;
    private static final int SYSTEM_TIME = 12;

    static Usage of(int pid) {
      String stat = ProcessInfo.read(pid, "stat");
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
      // The process's own io file includes its exited children, and so would count a polling loop.
      List<String> threads = ProcessDetails.threads(pid).stream().map(id -> ioOf(pid, id)).toList();
      return new Usage(
          stat.isEmpty()
              ? 0
              : Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]),
          sum(threads, "rchar") + sum(threads, "read_bytes"),
          sum(threads, "wchar"));
    }

    private static long sum(List<String> files, String name) {
      return files.stream()
          .mapToLong(file -> Long.parseLong("0" + ThreadState.field("\n" + file, name)))
          .sum();
    }
  }

  static String ioOf(int pid, int thread) {
    return ProcessInfo.read(pid, "task/" + thread + "/io");
  }

  Activity since(ProcessSample earlier) {
    List<ThreadState> unmoved =
        halted.stream()
            .filter(now -> earlier.halted.stream().anyMatch(now::continues))
            .map(Halted::thread)
            .toList();
    boolean working =
        growth(earlier, Usage::cpuTicks) >= WORKING_TICKS
            || growth(earlier, Usage::readBytes) >= WORKING_BYTES;
    if (halted.stream().anyMatch(each -> each.thread().state() == 't')) {
      return Activity.TRACED;
    } else if (unmoved.isEmpty()) {
      return working ? Activity.WORKING : Activity.IDLE;
    } else if (unmoved.stream().anyMatch(ThreadState::isStopped)) {
      return Activity.STOPPED;
    }
    // Beside a blocked main thread, a few writes are only the log of a helper.
    boolean serves =
        growth(earlier, Usage::writtenBytes) > 0
            && unmoved.stream().noneMatch(thread -> thread.id() == thread.pid());
    return working || serves ? Activity.PARTLY_BLOCKED : Activity.BLOCKED;
  }

  /** Only processes in both samples count, so the short ones of a polling script do not. */
  private long growth(ProcessSample earlier, ToLongFunction<Usage> counter) {
    return usage.entrySet().stream()
        .mapToLong(now ->
            counter.applyAsLong(now.getValue())
                - counter.applyAsLong(earlier.usage.getOrDefault(now.getKey(), now.getValue())))
        .filter(difference -> difference > 0)
        .sum();
  }
}
