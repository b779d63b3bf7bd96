package io.baton.jepsen.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.operator.Operator;
import io.baton.proto.v1.GroupSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * The times of one scenario, and their bounds. A bound is the wait that the settings imply, plus an
 * allowance for work. The allowance is a multiple of the latency of a plain command in the same
 * run, so it scales with the machine. A change that slows both alike goes unnoticed.
 */
final class Timings implements AutoCloseable {
  static final double UNBOUNDED = Double.POSITIVE_INFINITY;

  /** A handover takes a few commands, so this is generous, but a wait for the TTL exceeds it. */
  private static final int COMMANDS_PER_HANDOVER = 20;

  /** A time does not count if a sleeping thread woke up that late during the measurement. */
  private static final double MAX_SCHEDULING_DELAY_MILLIS = 50;

  /** The waits in the bounds for the median and the maximum, and the allowance in handovers. */
  record Bounds(double medianMillis, double maximumMillis, int handovers) {}

  private final Operator operator;
  private final String group;
  private final SchedulingDelayProbe delays = SchedulingDelayProbe.start();
  private final List<Double> commands = new ArrayList<>();
  private final List<Double> counted = new ArrayList<>();
  private int trials;

  Timings(Operator operator) {
    this.operator = operator;
    group = "baseline-" + operator.status().getRevision();
    operator.groups().create(group, GroupSpec.getDefaultInstance());
  }

  /** Samples the latency of plain commands, and then runs a trial that returns nanoseconds. */
  void measure(Callable<Long> trial) throws Exception {
    for (int i = 0; i < 5; i++) {
      GroupSpec change = GroupSpec.newBuilder().setPromoteMillis(20_000L + commands.size()).build();
      long start = System.nanoTime();
      operator.groups().update(group, change);
      commands.add((System.nanoTime() - start) / 1e6);
    }
    delays.reset();
    double millis = trial.call() / 1e6;
    trials++;
    if (delays.maxDelayMillis() < MAX_SCHEDULING_DELAY_MILLIS) {
      counted.add(millis);
    }
  }

  /** Prints and checks the times. Aborts the test if fewer than three quarters of them count. */
  void assertWithin(String title, Bounds bounds) {
    assumeTrue(counted.size() * 4 >= trials * 3, "the machine is too busy to time " + title);
    double allowance = median(commands) * COMMANDS_PER_HANDOVER * bounds.handovers();
    System.out.printf(
        Locale.ROOT,
        "%s: median %.1f ms, maximum %.1f ms, plain command %.1f ms, %d of %d trials counted%n",
        title,
        median(counted),
        Collections.max(counted),
        median(commands),
        counted.size(),
        trials);
    assertThat(median(counted))
        .as("median of %s", title)
        .isLessThanOrEqualTo(bounds.medianMillis() + allowance);
    assertThat(Collections.max(counted))
        .as("maximum of %s", title)
        .isLessThanOrEqualTo(bounds.maximumMillis() + allowance);
  }

  private static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  @Override
  public void close() {
    delays.close();
  }
}
