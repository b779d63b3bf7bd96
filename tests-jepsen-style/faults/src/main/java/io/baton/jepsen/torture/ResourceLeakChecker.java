package io.baton.jepsen.torture;

import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.machine.TemporaryDirectories;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks the processes for resource leaks between storms. Each resource has a fixed limit, and the
 * usage of a long-lived process must not keep growing. Not thread-safe.
 */
final class ResourceLeakChecker {
  /**
   * The limits for one kind of process.
   *
   * @param threads the limit on the sustained thread count
   * @param burst the limit on the thread count at any time; the largest burst observed in a
   *     coordinator was 288 threads
   */
  private record Limits(int threads, int burst, int descriptors, long megabytes) {}

  private static final Limits COORDINATOR = new Limits(250, 400, 800, 900);
  private static final Limits MEMBER = new Limits(80, 80, 200, 350);
  private static final long DISK_MEGABYTES = 120;

  /**
   * The limit for all coordinators together. A coordinator that is killed while it loads a native
   * library may leave one copy behind.
   */
  private static final long TEMPORARY_MEGABYTES = 60;

  private static final int MAX_THREAD_GROWTH = 40;
  private static final int MAX_DESCRIPTOR_GROWTH = 100;
  private static final long BASELINE_NANOS = TimeUnit.MINUTES.toNanos(3);

  /**
   * The peak usage of a process in its first minutes, during which it gradually creates threads and
   * connections.
   */
  private record Baseline(long firstSeenNanos, int threads, int descriptors) {
    Baseline with(ProcessUsage usage) {
      return new Baseline(
          firstSeenNanos,
          Math.max(threads, usage.threads()),
          Math.max(descriptors, usage.descriptors()));
    }
  }

  private final TestEnvironment env;
  private final Map<Long, Baseline> baselines = new HashMap<>();
  private final ThreadCounts threadCounts = new ThreadCounts();
  private long samples;
  private ProcessUsage peakUsage = new ProcessUsage(0, 0, 0, 0);
  private long peakDiskMegabytes;

  ResourceLeakChecker(TestEnvironment env) {
    this.env = env;
  }

  /** Returns the number of usage samples that were taken. */
  long samples() {
    return samples;
  }

  /** Describes the peak usage of any coordinator. */
  String peakUsage() {
    return "%d threads, %d descriptors, %d MB resident, %d MB on disk"
        .formatted(
            peakUsage.threads(),
            peakUsage.descriptors(),
            peakUsage.residentMegabytes(),
            peakDiskMegabytes);
  }

  /** Samples all processes, and describes each limit that is exceeded. */
  List<String> check() {
    List<String> violations = new ArrayList<>();
    for (int i : env.coordinators().present()) {
      String id = env.cluster().id(i);
      ProcessUsage usage = checkProcess(id, env.cluster().pid(i), COORDINATOR, violations);
      long disk = TemporaryDirectories.size(env.cluster().dataDirectory(i)) >> 20;
      peakUsage =
          new ProcessUsage(
              0,
              Math.max(peakUsage.residentMegabytes(), usage.residentMegabytes()),
              Math.max(peakUsage.threads(), usage.threads()),
              Math.max(peakUsage.descriptors(), usage.descriptors()));
      peakDiskMegabytes = Math.max(peakDiskMegabytes, disk);
      if (disk > DISK_MEGABYTES) {
        violations.add(id + " uses " + disk + " MB of disk space");
      }
    }
    long temporary = TemporaryDirectories.size(env.cluster().temporaryDirectory()) >> 20;
    if (temporary > TEMPORARY_MEGABYTES) {
      violations.add("coordinators left " + temporary + " MB of temporary files");
    }
    for (MemberProcess member : env.members()) {
      checkProcess(member.id(), member.process().pid(), MEMBER, violations);
    }
    return violations;
  }

  private ProcessUsage checkProcess(String name, long pid, Limits limits, List<String> violations) {
    ProcessUsage now;
    try {
      now = ProcessUsage.of(pid);
    } catch (UncheckedIOException justDied) {
      return peakUsage;
    }
    samples++;
    long time = System.nanoTime();
    Baseline baseline = baselines.computeIfAbsent(pid, p -> new Baseline(time, 0, 0));
    if (time - baseline.firstSeenNanos < BASELINE_NANOS) {
      baselines.put(pid, baseline.with(now));
    } else if (now.threads() > baseline.threads + MAX_THREAD_GROWTH) {
      violations.add(threads(name, now, pid) + ", up from " + baseline.threads);
    } else if (now.descriptors() > baseline.descriptors + MAX_DESCRIPTOR_GROWTH) {
      violations.add(
          name + " has " + now.descriptors() + " descriptors, up from " + baseline.descriptors);
    }
    if (hasTooManyThreads(now.threads(), limits, pid, time)) {
      violations.add(threads(name, now, pid));
    }
    if (now.descriptors() > limits.descriptors) {
      violations.add(name + " has " + now.descriptors() + " descriptors");
    }
    if (now.residentMegabytes() > limits.megabytes) {
      violations.add(name + " uses " + now.residentMegabytes() + " MB of memory");
    }
    return now;
  }

  private boolean hasTooManyThreads(int threads, Limits limits, long pid, long now) {
    return threadCounts.isOverLimitTooLong(pid, threads > limits.threads, now)
        || threads > limits.burst;
  }

  private static String threads(String name, ProcessUsage now, long pid) {
    return name + " has " + now.threads() + " threads (" + ProcessUsage.threadKinds(pid) + ")";
  }
}
