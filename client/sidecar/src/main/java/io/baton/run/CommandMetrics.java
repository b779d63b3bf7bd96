package io.baton.run;

import io.baton.agent.internal.runtime.Takeover;
import io.baton.metrics.MeterGroup;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** The supervisor's counters. Thread-safe. */
public final class CommandMetrics {
  final AtomicLong starts = new AtomicLong();
  final AtomicLong failures = new AtomicLong();
  public final AtomicLong handovers = new AtomicLong();
  private volatile Optional<Takeover> takeover = Optional.empty();

  /** Makes starts and failures count towards confirmations and the {@code /healthy} endpoint. */
  void reportTo(Takeover target) {
    takeover = Optional.of(target);
  }

  public void onStart() {
    starts.incrementAndGet();
    takeover.ifPresent(Takeover::onStart);
  }

  /** Records a restart by systemd, which is not one of the supervisor's starts. */
  public void onForeignStart() {
    takeover.ifPresent(Takeover::onStart);
  }

  public void onFailure() {
    failures.incrementAndGet();
    takeover.ifPresent(Takeover::onFailure);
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
