package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.ProcessUsage;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** What a cluster takes while nobody wants anything of it. */
final class IdleBenchmark {
  private static final double TEN_SECONDS = 10;

  private IdleBenchmark() {}

  /**
   * Of all its servers together.
   *
   * @param cpuSeconds processor time in ten seconds
   */
  record Used(double cpuSeconds, double megabytes) {}

  /** Blocks for so long, after a second in which what came before may end. */
  static Used of(SystemUnderTest contender, Duration time) throws InterruptedException {
    TimeUnit.SECONDS.sleep(1);
    long before = cpuMillis(contender);
    TimeUnit.NANOSECONDS.sleep(time.toNanos());
    double used = (cpuMillis(contender) - before) / 1e3;
    return new Used(used * TEN_SECONDS / time.toSeconds(), megabytes(contender));
  }

  private static long cpuMillis(SystemUnderTest contender) {
    return contender.pids().stream().mapToLong(pid -> ProcessUsage.of(pid).cpuMillis()).sum();
  }

  private static double megabytes(SystemUnderTest contender) {
    return contender.pids().stream()
        .mapToLong(pid -> ProcessUsage.of(pid).residentMegabytes())
        .sum();
  }
}
