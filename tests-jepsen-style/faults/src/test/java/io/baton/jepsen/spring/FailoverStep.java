package io.baton.jepsen.spring;

import java.util.Locale;

/** The failovers of a run, in order. Each one happens while messages are being handled. */
enum FailoverStep {
  SWITCHOVER(Fault.SWITCHOVER, false),
  SIGTERM(Fault.SIGTERM, false),
  SWITCHOVER_DURING_JOB(Fault.SWITCHOVER, true),
  SIGTERM_DURING_JOB(Fault.SIGTERM, true),
  SIGKILL_DURING_JOB(Fault.SIGKILL, true),
  SIGSTOP_DURING_JOB(Fault.SIGSTOP, true);

  /** What happens to the active instance. */
  enum Fault {
    SWITCHOVER,
    SIGTERM,
    SIGKILL,
    SIGSTOP
  }

  final Fault fault;
  final boolean duringJob;

  FailoverStep(Fault fault, boolean duringJob) {
    this.fault = fault;
    this.duringJob = duringJob;
  }

  boolean isPlanned() {
    return fault == Fault.SWITCHOVER || fault == Fault.SIGTERM;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
