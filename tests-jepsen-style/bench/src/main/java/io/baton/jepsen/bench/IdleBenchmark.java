package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.ProcessUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures the CPU time and memory that an idle cluster uses. */
final class IdleBenchmark {
  private static final double TEN_SECONDS = 10;
  private static final int MEMBERS = 200;
  private static final int ROUNDS = 5;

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

  /** Measures fresh clusters with idle members, all in the same seconds. */
  static void compare(List<SystemUnderTest> systems, BenchmarkResults results)
      throws InterruptedException {
    List<IdleMembers> members = new ArrayList<>();
    try {
      for (SystemUnderTest system : systems) {
        members.add(system.join(MEMBERS));
      }
      for (int round = 0; round < ROUNDS; round++) {
        List<Long> before = systems.stream().map(IdleBenchmark::cpuMillis).toList();
        TimeUnit.SECONDS.sleep((long) TEN_SECONDS);
        for (int i = 0; i < systems.size(); i++) {
          SystemUnderTest system = systems.get(i);
          results.add(
              BenchmarkMetric.IDLE_CPU_200,
              system.name(),
              (cpuMillis(system) - before.get(i)) / 1e3);
          results.add(BenchmarkMetric.FRESH_MEMORY_200, system.name(), megabytes(system));
        }
      }
    } finally {
      members.forEach(IdleMembers::close);
    }
  }

  private static long cpuMillis(SystemUnderTest system) {
    return system.pids().stream().mapToLong(pid -> ProcessUsage.of(pid).cpuMillis()).sum();
  }

  private static double megabytes(SystemUnderTest system) {
    return system.pids().stream().mapToLong(pid -> ProcessUsage.of(pid).residentMegabytes()).sum();
  }
}
