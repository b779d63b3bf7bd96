package io.baton.simulation.matrix;

import java.util.ArrayList;
import java.util.List;

/** The truth about one member's machine: what its program does when started, and its runs. */
final class Machine {
  static final long NEVER = Long.MAX_VALUE / 2;
  static final long START_MILLIS = 2_000;

  final String id;
  final QuietCluster cluster;
  final Way way;
  final List<Run> runs = new ArrayList<>();

  long startMillis = START_MILLIS;

  /** Whether a start computes, as that of a JVM does, instead of waiting. */
  boolean busyStart;

  long crashAfterMillis = NEVER;
  boolean exitsWithZero;
  boolean database = true;
  boolean checkMistyped;

  /** How often Baton has ended a run that nothing was wrong with, unless an operator asked. */
  int healthyStops;

  /** How often Baton has restarted a run that still responded. */
  int needlessRestarts;

  boolean drained;
  private QuietAgent agent;

  Machine(QuietCluster cluster, String id, Way way) {
    this.cluster = cluster;
    this.id = id;
    this.way = way;
  }

  /** Starts a process of the member, in place of any earlier one. */
  void boot() {
    powerOff();
    agent = new QuietAgent(this, agent);
  }

  void powerOff() {
    List.copyOf(runs).forEach(Run::end);
    if (agent != null) {
      agent.die();
    }
  }

  Run launch(int slot) {
    Run run = new Run(this, slot);
    runs.add(run);
    return run;
  }

  void repair() {
    startMillis = startMillis == NEVER ? START_MILLIS : startMillis;
    crashAfterMillis = NEVER;
    exitsWithZero = false;
    database = true;
    checkMistyped = false;
  }

  boolean isSound() {
    return startMillis != NEVER && crashAfterMillis == NEVER && database && !checkMistyped;
  }

  boolean holdsRole() {
    return runs.stream().anyMatch(run -> run.active);
  }
}
