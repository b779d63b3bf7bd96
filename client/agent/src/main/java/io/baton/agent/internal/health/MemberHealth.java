package io.baton.agent.internal.health;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.protocol.health.CheckResults;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the health checks of a member in one group: its own, and those in the group's spec. Checks
 * that probe what only the active member runs begin anew with each start. Thread-safe.
 */
public final class MemberHealth implements AutoCloseable {
  private static final Verdict NOT_RUNNING =
      new Verdict(Verdict.State.UNKNOWN, "health checks have not passed yet");

  private final HealthSettings settings;
  private final RuntimeServices runtime;
  private final Runnable onResult;
  private List<CheckDefinition> specChecks = List.of();
  private String skipped = "";
  private volatile @Nullable RunningChecks running;
  private volatile UnaryOperator<Verdict> explanation = UnaryOperator.identity();
  private boolean closed;

  /**
   * Creates an instance, which runs nothing until {@link #start}.
   *
   * @param onResult called on any thread if the {@link #results} may have changed. It does not get
   *     them, because results that were read earlier could overwrite newer ones
   */
  public MemberHealth(HealthSettings settings, RuntimeServices runtime, Runnable onResult) {
    this.settings = settings;
    this.runtime = runtime;
    this.onResult = onResult;
    this.running = settings.whileActive() ? null : new RunningChecks(settings, runtime, onResult);
  }

  public void start() {
    RunningChecks checks = running;
    if (checks != null && !settings.whileActive()) {
      checks.start();
    }
  }

  /** Returns the current results. Never blocks. */
  public synchronized CheckResults results(AgentInstant now) {
    RunningChecks checks = running;
    Verdict verdict = explanation.apply(checks == null ? NOT_RUNNING : checks.verdict());
    Source source = settings.whileActive() ? Source.PART_OF_WORK : Source.CHECK;
    Kind kind = verdict.isUnhealthy() ? Kind.FAILING : Kind.STARTING;
    return new CheckResults(
        verdict.isHealthy() ? null : new Condition(source, kind, verdict.reason()),
        skipped,
        settings.whileActive() && specChecks.stream().anyMatch(SpecChecks::isProbe),
        checks != null && checks.isResponding(),
        checks == null ? WorkTimes.UNKNOWN : AgentClock.toAgentTime(checks.passedAtNanos(), now));
  }

  /** Lets a supervisor add to the verdict of the checks. The function must not block. */
  public void explainWith(UnaryOperator<Verdict> function) {
    explanation = function;
  }

  /** Returns the running checks of the spec that probe the service itself. */
  public List<ProbeStatus> probes() {
    RunningChecks checks = running;
    return checks == null ? List.of() : checks.probes();
  }

  /**
   * Replaces the checks that the group's spec defines. Never blocks, and does not call {@code
   * onResult} before it returns.
   */
  public synchronized void setSpecChecks(List<CheckDefinition> checks) {
    List<CheckDefinition> runnable = new ArrayList<>();
    StringJoiner reasons = new StringJoiner("; ");
    for (CheckDefinition check : checks) {
      String reason = SpecChecks.skipReason(check, settings.trusted().test(check));
      if (reason.isEmpty()) {
        runnable.add(check);
      } else {
        reasons.add("check " + SpecChecks.nameOf(check) + " is not run: " + reason);
      }
    }
    if (reasons.length() > 0 && !skipped.equals(reasons.toString())) {
      runtime.log().warn(reasons.toString());
    }
    skipped = reasons.toString();
    specChecks = runnable;
    RunningChecks current = running;
    if (current != null) {
      current.setSpecChecks(runnable);
    }
    runtime.io().execute(onResult);
  }

  /**
   * Begins the checks of the active member anew, and reports that they have not passed yet.
   *
   * @param idle returns whether the work has stopped since, because calls may arrive out of order
   */
  public void onActivated(BooleanSupplier idle) {
    RunningChecks next;
    synchronized (this) {
      if (closed || !settings.whileActive() || idle.getAsBoolean()) {
        return;
      }
      next = new RunningChecks(settings, runtime, onResult);
      next.setSpecChecks(specChecks);
      replace(next);
    }
    next.start();
    onResult.run();
  }

  /**
   * Stops the checks of the active member.
   *
   * @param idle returns whether the member still admits no work
   */
  public synchronized void onDeactivated(BooleanSupplier idle) {
    if (settings.whileActive() && running != null && idle.getAsBoolean()) {
      replace(null);
      runtime.io().execute(onResult);
    }
  }

  /** Runs the checks again after a release was withdrawn, unless they have never stopped. */
  public void onResumed(BooleanSupplier idle) {
    onActivated(() -> running != null || idle.getAsBoolean());
  }

  private void replace(@Nullable RunningChecks next) {
    RunningChecks previous = running;
    running = next;
    if (previous != null) {
      previous.close();
    }
  }

  /**
   * Records a heartbeat of the named loop.
   *
   * @throws IllegalArgumentException if no loop of that name is registered
   */
  public void recordHeartbeat(String loop) {
    RunningChecks checks = running;
    if (!settings.loopMaxAges().containsKey(loop)) {
      throw ProgressRules.unknownLoop(loop);
    } else if (checks != null) {
      checks.recordHeartbeat(loop);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    replace(running); // The last results stay.
  }
}
