package io.baton.jepsen.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resource usage of a process, read from /proc.
 *
 * @param cpuMillis the CPU time of all threads since the process started
 * @param residentMegabytes the current resident set size
 * @param threads the current number of threads
 * @param descriptors the current number of open file descriptors
 */
public record ProcessUsage(long cpuMillis, long residentMegabytes, int threads, int descriptors) {
  /** Assumes that USER_HZ is 100, as it is on all common Linux platforms. */
  private static final long MILLIS_PER_JIFFY = 10;

  private static final int MAX_THREAD_KINDS = 5;

  /**
   * Reads the usage of a process.
   *
   * @throws UncheckedIOException if the process no longer exists
   */
  public static ProcessUsage of(long pid) {
    try {
      Path proc = Path.of("/proc", Long.toString(pid));
      List<String> fields = stat(proc);
      long jiffies = Long.parseLong(fields.get(11)) + Long.parseLong(fields.get(12));
      List<String> status = Files.readAllLines(proc.resolve("status"));
      return new ProcessUsage(
          jiffies * MILLIS_PER_JIFFY,
          number(status, "VmRSS:") >> 10,
          (int) number(status, "Threads:"),
          descriptors(proc));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the total CPU time of this process's children that have exited. */
  public static long exitedChildrenCpuMillis() {
    try {
      List<String> fields = stat(Path.of("/proc/self"));
      return (Long.parseLong(fields.get(13)) + Long.parseLong(fields.get(14))) * MILLIS_PER_JIFFY;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the fields of the process's {@code stat} file, starting with the state field. */
  private static List<String> stat(Path proc) throws IOException {
    String stat = Files.readString(proc.resolve("stat"));
    return List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
  }

  /**
   * Returns the process's most common thread names with their counts, such as {@code 12
   * grpc-default-ex, 4 baton-rpc-}. Digits in names are ignored. The kernel truncates names to 15
   * characters.
   */
  public static String threadKinds(long pid) {
    Map<String, Integer> kinds = new TreeMap<>();
    try (Stream<Path> tasks = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
      for (Path task : tasks.toList()) {
        String name = Files.readString(task.resolve("comm")).strip().replaceAll("[0-9]+", "");
        kinds.merge(name, 1, Integer::sum);
      }
    } catch (IOException ended) {
      return "its threads have exited";
    }
    return kinds.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .limit(MAX_THREAD_KINDS)
        .map(kind -> kind.getValue() + " " + kind.getKey())
        .collect(Collectors.joining(", "));
  }

  private static long number(List<String> status, String name) {
    return status.stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
        .findFirst()
        .orElse(0);
  }

  private static int descriptors(Path proc) throws IOException {
    try (Stream<Path> open = Files.list(proc.resolve("fd"))) {
      return (int) open.count();
    }
  }
}
