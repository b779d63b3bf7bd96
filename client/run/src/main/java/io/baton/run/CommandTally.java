package io.baton.run;

import io.baton.metrics.Meters;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** What has become of a supervisor's command so far. Thread-safe. */
final class CommandTally {
  final AtomicLong starts = new AtomicLong();

  /** It ended by itself, and not well. */
  final AtomicLong failures = new AtomicLong();

  /** It was left to another member. */
  final AtomicLong handovers = new AtomicLong();

  void describe(Meters meters, BooleanSupplier runs) {
    meters.flag("baton_run_command_up", "Whether the command runs.", runs);
    meters.counter("baton_run_starts_total", "Starts of the command.", starts::get);
    meters.counter(
        "baton_run_failures_total",
        "Times that the command has ended by itself, other than with 0.",
        failures::get);
    meters.counter(
        "baton_run_handovers_total",
        "Times that the supervisor has given up, and left the command to another member.",
        handovers::get);
  }
}
