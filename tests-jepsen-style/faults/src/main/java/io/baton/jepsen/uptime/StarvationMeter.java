package io.baton.jepsen.uptime;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the processes that wait for a CPU, from the kernel's statistics of their threads. Not
 * thread-safe.
 */
public final class StarvationMeter {
  /** A process is starved if one of its threads spends this share of its time on a run queue. */
  private static final double STARVED_SHARE = 0.75;

  private Map<String, Long> waitedNanosByThread = Map.of();
  private long measuredNanos = System.nanoTime();

  /** Returns the hosts whose processes were starved since the previous call. */
  public Set<String> measure(Map<String, Long> pidsByHost) {
    long now = System.nanoTime();
    double limit = STARVED_SHARE * (now - measuredNanos);
    Map<String, Long> waited = new HashMap<>();
    Set<String> starved = new HashSet<>();
    pidsByHost.forEach((host, pid) -> {
      File[] threads = new File("/proc/" + pid + "/task").listFiles();
      for (File thread : Objects.requireNonNullElse(threads, new File[0])) {
        long nanos = waitedNanos(thread.toPath());
        waited.put(thread.getName(), nanos);
        if (nanos - waitedNanosByThread.getOrDefault(thread.getName(), nanos) > limit) {
          starved.add(host);
        }
      }
    });
    waitedNanosByThread = waited;
    measuredNanos = now;
    return starved;
  }

  private static long waitedNanos(Path thread) {
    try {
      return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[1]);
    } catch (IOException exited) {
      return 0;
    }
  }
}
