package io.baton.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;

/**
 * Compares the work that two operations do on the calling thread. The allocated bytes do not depend
 * on the machine's speed, so a test may assert them. The CPU time belongs in a benchmark.
 */
public final class Work {
  private static final int TURNS = 11;
  private static final int RUNS_PER_TURN = 20;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** The work of one operation divided by that of another, as medians of several turns. */
  public record Ratio(double allocation, double cpuTime) {}

  private Work() {}

  /** Runs the operations in turns, so that the JIT compiler treats them alike. */
  public static Ratio compare(Runnable operation, Runnable baseline) {
    double[] allocation = new double[TURNS];
    double[] cpuTime = new double[TURNS];
    for (int turn = 0; turn < TURNS; turn++) {
      Cost base = costOf(baseline);
      Cost cost = costOf(operation);
      allocation[turn] = (cost.bytes() + 1.0) / (base.bytes() + 1.0);
      cpuTime[turn] = (cost.nanos() + 1.0) / (base.nanos() + 1.0);
    }
    return new Ratio(median(allocation), median(cpuTime));
  }

  private record Cost(long bytes, long nanos) {}

  private static Cost costOf(Runnable operation) {
    long bytes = THREADS.getCurrentThreadAllocatedBytes();
    long nanos = THREADS.getCurrentThreadCpuTime();
    for (int run = 0; run < RUNS_PER_TURN; run++) {
      operation.run();
    }
    return new Cost(
        THREADS.getCurrentThreadAllocatedBytes() - bytes,
        THREADS.getCurrentThreadCpuTime() - nanos);
  }

  private static double median(double[] values) {
    Arrays.sort(values);
    return values[values.length / 2];
  }
}
