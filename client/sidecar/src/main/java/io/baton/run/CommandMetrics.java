package io.baton.run;

import io.baton.metrics.MeterGroup;
import io.baton.run.core.Effect;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** The supervisor's counters. Thread-safe. */
public final class CommandMetrics {
  final AtomicLong starts = new AtomicLong();
  final AtomicLong failures = new AtomicLong();
  private final AtomicLong handovers = new AtomicLong();

  public void onStart() {
    starts.incrementAndGet();
  }

  public void count(Effect.Counter counter) {
    (counter == Effect.Counter.FAILURES ? failures : handovers).incrementAndGet();
  }

  void register(MeterGroup meters, BooleanSupplier isRunning) {
    meters.flag("baton_run_command_up", "Whether the command is running.", isRunning);
    meters.counter("baton_run_starts_total", "Starts of the command.", starts::get);
    meters.counter(
        "baton_run_failures_total",
        "Times that the command has crashed or exited with a status other than 0.",
        failures::get);
    meters.counter(
        "baton_run_handovers_total",
        "Times that the supervisor has stopped restarting the command and left it to another"
            + " member.",
        handovers::get);
  }
}
