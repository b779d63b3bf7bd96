package io.baton.simulation.matrix;

import io.baton.agent.internal.protocol.health.CheckResults;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.stuck.StallRule;

/** A member's only check, with the default interval of 2 s, and a verdict after three failures. */
final class CheckModel {
  private static final long INTERVAL_MILLIS = 2_000;
  private static final int FALL = 3;

  private final Machine machine;
  private final QuietAgent agent;
  private final Way.Check kind;
  private boolean running;
  private long dueAt;
  private boolean hasPassed;
  private int failures;
  private boolean hasResponded;
  private boolean responding;

  CheckModel(Machine machine, QuietAgent agent) {
    this.machine = machine;
    this.agent = agent;
    this.kind = machine.way.check;
    this.running = kind == Way.Check.OF_DATABASE || kind == Way.Check.IN_BOTH_ROLES;
  }

  /** Begins or ends a check that runs only while the program is active. */
  void onProgram(boolean launched) {
    hasResponded = false;
    if (kind == Way.Check.WHILE_ACTIVE) {
      running = launched;
      dueAt = 0;
      hasPassed = false;
      failures = 0;
      responding = false;
      publish();
    }
  }

  void step() {
    if (!running || machine.cluster.millis() < dueAt) {
      return;
    }
    dueAt = machine.cluster.millis() + INTERVAL_MILLIS;
    responding =
        !machine.checkMistyped
            && (kind == Way.Check.OF_DATABASE || machine.runs.stream().anyMatch(Run::responds));
    hasResponded = !machine.checkMistyped && (hasResponded || responding); // It is a new check.
    failures = responding && machine.database ? 0 : failures + 1;
    hasPassed |= failures == 0;
    publish();
  }

  StallRule.Port port() {
    if (running && hasResponded && !responding) {
      return StallRule.Port.SILENT;
    }
    return running && hasPassed && failures == 0
        ? StallRule.Port.PASSING
        : StallRule.Port.INCONCLUSIVE;
  }

  void publish() {
    if (kind == Way.Check.NONE) {
      return;
    }
    boolean whileActive = kind == Way.Check.WHILE_ACTIVE;
    Source source = whileActive ? Source.PART_OF_WORK : Source.CHECK;
    Condition verdict =
        hasPassed && failures < FALL
            ? null
            : new Condition(source, failures < FALL ? Kind.STARTING : Kind.FAILING, "the check");
    CheckResults results =
        new CheckResults(verdict, "", whileActive, responding, WorkTimes.UNKNOWN);
    agent.drive((core, now) -> core.setChecks(now, QuietCluster.GROUP, results));
  }
}
