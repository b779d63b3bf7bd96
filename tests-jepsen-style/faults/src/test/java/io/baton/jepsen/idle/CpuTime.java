package io.baton.jepsen.idle;

import io.baton.jepsen.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The CPU time of a process and its descendants. The JDK counts it in ticks of 10 ms, which is too
 * coarse for an idle process.
 *
 * @param nanos the sum of the processes' CPU clocks, which include threads that have ended
 * @param nanosByThread the time of the living threads, by their names without numbers
 */
record CpuTime(long nanos, Map<String, Long> nanosByThread) {
  /** Computes each clock's ID as {@code clock_getcpuclockid} does on Linux. */
  private static final String READ_CLOCKS =
      """
      import sys, time
      for pids in sys.argv[1:]:
          print(sum(time.clock_gettime_ns(~int(pid) << 3 | 2) for pid in pids.split(",")))
      """;

  /** Reads the clocks of all processes at the same moment. */
  static Map<ProcessHandle, CpuTime> of(List<ProcessHandle> roots, Machine machine)
      throws IOException {
    List<List<String>> trees = roots.stream().map(CpuTime::pids).toList();
    List<String> command = new ArrayList<>(List.of("/usr/bin/python3", "-c", READ_CLOCKS));
    trees.forEach(pids -> command.add(String.join(",", pids)));
    Iterator<String> clocks = machine.run(command).lines().iterator();
    Map<ProcessHandle, CpuTime> times = new HashMap<>();
    for (int i = 0; i < roots.size(); i++) {
      times.put(roots.get(i), new CpuTime(Long.parseLong(clocks.next()), byThread(trees.get(i))));
    }
    return times;
  }

  private static List<String> pids(ProcessHandle root) {
    return Stream.concat(Stream.of(root), root.descendants())
        .map(process -> Long.toString(process.pid()))
        .toList();
  }

  private static Map<String, Long> byThread(List<String> pids) throws IOException {
    Map<String, Long> nanos = new HashMap<>();
    for (String pid : pids) {
      try (Stream<Path> threads = Files.list(Path.of("/proc", pid, "task"))) {
        threads.forEach(thread -> add(thread, nanos));
      }
    }
    return nanos;
  }

  private static void add(Path thread, Map<String, Long> nanos) {
    try {
      String name = Files.readString(thread.resolve("comm")).replaceAll("[-#\\d\\s]+$", "");
      String statistics = Files.readString(thread.resolve("schedstat"));
      nanos.merge(name, Long.valueOf(statistics.split(" ", 2)[0]), Long::sum);
    } catch (IOException ended) {
      // The process's clock has this thread's time.
    }
  }

  /** Returns the time that has been used since an earlier reading. */
  CpuTime since(CpuTime earlier) {
    Map<String, Long> used = new HashMap<>(nanosByThread);
    used.replaceAll((name, total) -> total - earlier.nanosByThread.getOrDefault(name, 0L));
    return new CpuTime(nanos - earlier.nanos, used);
  }
}
