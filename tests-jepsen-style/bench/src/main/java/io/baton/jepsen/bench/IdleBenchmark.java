package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.ProcessUsage;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Measures the CPU time and memory that an idle cluster uses. */
final class IdleBenchmark {
  private static final double TEN_SECONDS = 10;

  private IdleBenchmark() {}

  /**
   * The resource usage of all servers together.
   *
   * @param cpuSeconds the CPU time per ten seconds
   */
  record Usage(double cpuSeconds, double megabytes) {}

  /** Waits one second for earlier activity to finish, and then measures for the given time. */
  static Usage measure(SystemUnderTest system, Duration time) throws InterruptedException {
    TimeUnit.SECONDS.sleep(1);
    long before = cpuMillis(system);
    TimeUnit.NANOSECONDS.sleep(time.toNanos());
    double used = (cpuMillis(system) - before) / 1e3;
    return new Usage(used * TEN_SECONDS / time.toSeconds(), megabytes(system));
  }

  private static long cpuMillis(SystemUnderTest system) {
    return system.pids().stream().mapToLong(pid -> ProcessUsage.of(pid).cpuMillis()).sum();
  }

  private static double megabytes(SystemUnderTest system) {
    return system.pids().stream().mapToLong(pid -> ProcessUsage.of(pid).residentMegabytes()).sum();
  }
}
