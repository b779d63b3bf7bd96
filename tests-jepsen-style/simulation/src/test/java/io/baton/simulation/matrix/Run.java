package io.baton.simulation.matrix;

/** One run of a program or a task. It does what its {@link Machine} says. */
final class Run {
  enum Hang {
    NONE,
    DEADLOCK,
    /** A signal has stopped the process. */
    STOPPED,
    /** The process runs, but neither works nor responds. */
    DEAF
  }

  enum Exit {
    NONE,
    ERROR,
    ZERO
  }

  final int slot;
  final long beganAt;
  boolean active;
  boolean crashed;
  Hang hang = Hang.NONE;
  private final Machine machine;
  private final long upAt;

  Run(Machine machine, int slot) {
    this.machine = machine;
    this.slot = slot;
    this.beganAt = machine.cluster.millis();
    this.upAt = beganAt + (machine.way == Way.SCHEDULED ? 0 : machine.startMillis);
  }

  /** Returns whether the start is over. */
  boolean isUp() {
    return machine.cluster.millis() >= upAt;
  }

  boolean responds() {
    return isUp() && hang == Hang.NONE && exit() == Exit.NONE;
  }

  boolean works() {
    return active && responds() && machine.database;
  }

  Exit exit() {
    if (hang != Hang.NONE) {
      return Exit.NONE;
    }
    long crashAfter = machine.way == Way.SCHEDULED ? 0 : machine.crashAfterMillis;
    boolean flawed =
        machine.crashAfterMillis != Machine.NEVER
            && machine.cluster.millis() >= beganAt + crashAfter;
    boolean needsDatabase = machine.way.check == Way.Check.NONE && active && isUp();
    if (crashed || flawed || (needsDatabase && !machine.database)) {
      return machine.exitsWithZero && !crashed ? Exit.ZERO : Exit.ERROR;
    }
    return Exit.NONE;
  }

  /** Records that Baton takes the role from this run, or ends it. */
  void onStoppedByBaton() {
    boolean healthy = machine.isSound() && hang == Hang.NONE && exit() == Exit.NONE;
    // A warm standby works at once, so only a cold start is a loss if it is cut short.
    boolean loss = isUp() || (upAt < Machine.NEVER && !machine.way.runsOnStandby());
    machine.healthyStops += active && healthy && loss && !machine.drained ? 1 : 0;
    active = false;
  }

  void end() {
    machine.runs.remove(this);
  }
}
