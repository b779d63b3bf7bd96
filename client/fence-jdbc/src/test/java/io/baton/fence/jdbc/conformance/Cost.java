package io.baton.fence.jdbc.conformance;

import java.util.Arrays;

/** Compares the latency of tasks that take turns, so that the machine's load affects all alike. */
final class Cost {
  static final int RUNS = 1_500;
  private static final int WARM_UP = 500;

  private Cost() {}

  /** Returns the first task's median in nanoseconds, and each other median as a ratio to it. */
  static double[] ratios(Fixture.Task... tasks) throws Exception {
    long[][] nanos = new long[tasks.length][RUNS];
    for (int run = 0; run < RUNS; run++) {
      for (int task = 0; task < tasks.length; task++) {
        long start = System.nanoTime();
        tasks[task].run();
        nanos[task][run] = System.nanoTime() - start;
      }
    }
    double[] result = new double[tasks.length];
    for (int task = 0; task < tasks.length; task++) {
      Arrays.sort(nanos[task], WARM_UP, RUNS);
      double median = (double) nanos[task][(WARM_UP + RUNS) / 2];
      result[task] = task == 0 ? median : median / result[0];
    }
    return result;
  }
}
