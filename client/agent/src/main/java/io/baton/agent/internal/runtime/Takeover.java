package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.health.ProbeStatus;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Lets a supervisor report whether its program can work, which the agent cannot see. Thread-safe.
 *
 * <p>So that no grant comes first, start the agent as SYNCING, and call {@link #obstacle} and
 * {@link #confirmAfter} before the member becomes READY. Both outlast leases and memberships.
 */
public final class Takeover {
  private final GroupEngine engine;
  private final String group;

  private Takeover(GroupEngine engine) {
    this.engine = engine;
    this.group = engine.name();
  }

  public static Takeover of(Agent agent, String group) {
    return new Takeover(((RunningAgent) agent).engine().groups().get(group));
  }

  /** Reports ROLE_NOT_REQUESTED or CANNOT_START, in place of any earlier obstacle. */
  public void obstacle(Obstacle kind, String detail) {
    Source source = kind == Obstacle.ROLE_NOT_REQUESTED ? Source.ROLE_REQUEST : Source.STANDBY;
    List<Condition> conditions =
        kind == Obstacle.NONE ? List.of() : List.of(new Condition(source, Kind.STARTING, detail));
    engine.drive((core, now) -> core.setConditions(now, group, "obstacle", conditions));
  }

  public void clearObstacle() {
    obstacle(Obstacle.NONE, "");
  }

  /** Sets how long the work must run before a start is confirmed. A trial may take longer. */
  public void confirmAfter(Duration time) {
    long nanos = time.toNanos();
    engine.drive((core, now) -> core.requireSettling(now, group, nanos, false));
  }

  /** Stops watching the JVM's threads, which only wait for the processes that do the work. */
  public void leaveWatchingToSupervisor() {
    engine.work().close();
  }

  /** Returns how long a start without a confirmation of its own must last to have worked. */
  public Duration settleTime() {
    return engine.runtime().settings().settleTime();
  }

  /** Records a start or restart of the work. The time until a confirmation counts anew. */
  public void onStart() {
    engine.drive((core, now) -> core.setWorking(now, group, true));
  }

  /** Records that the work has died. No lease is confirmed until the next {@link #onStart}. */
  public void onFailure() {
    engine.drive((core, now) -> core.setWorking(now, group, false));
  }

  /** Gives up one slot whose work has failed, unless its lease has ended. The others stay. */
  public void onSlotFailure(Lease lease, String reason) {
    engine.drive((core, now) -> core.failSlot(now, ((HeldLease) lease).lifecycle(), reason));
  }

  /** Gives up the lease as lapsed, because its work was killed at the lease's deadline. */
  public void onLeaseExpired(String reason) {
    engine.drive((core, now) -> core.lapse(now, group, reason));
  }

  /** Suspends or resumes confirmations, for a reason that is not a start or a crash. */
  public void setWorking(boolean working) {
    engine.drive((core, now) -> core.setWorking(now, group, working));
  }

  /**
   * Returns whether the member has a lease for a planned move or a first trial, and has yet to
   * confirm it.
   */
  public boolean isOnTrial() {
    return engine
        .assignment()
        .filter(each ->
            !each.leases().isEmpty()
                && (each.standing().provisional()
                    || each.standing().rollout() == Standing.Rollout.PENDING))
        .isPresent();
  }

  /** Returns whether the group is known to have health checks that probe this member's program. */
  public boolean hasChecks() {
    return engine.health().results().probesWork();
  }

  /** Returns the states of those checks, while they run. */
  public List<ProbeStatus> probes() {
    return engine.health().probes();
  }

  /**
   * Passes each verdict of the checks through a function before it is reported. The function runs
   * under the agent's lock, and must not block. Call {@link #reportChecks} if its result changes.
   */
  public void explainChecksWith(UnaryOperator<Verdict> function) {
    engine.health().explainWith(function);
  }

  public void reportChecks() {
    engine.publishChecks();
  }

  /** Returns whether the group or the cluster is paused, or empty while the agent is no member. */
  public Optional<Boolean> isPaused() {
    return engine.assignment().map(each -> each.standing().paused());
  }
}
