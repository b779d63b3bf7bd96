package io.baton.run;

import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.stuck.CheckEvidence;
import io.baton.run.stuck.Findings;
import io.baton.run.stuck.HangWatch;
import io.baton.run.stuck.Instance;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Samples the program with a {@link HangWatch}, and reports its hangs and the progress of its
 * starts. Run it once a second, from one thread at a time.
 */
final class HangMonitor implements Runnable, AutoCloseable {
  private static final String KEY = "hang";

  private final RunSettings settings;
  private final WatchedProgram program;
  private final AgentStatus status;
  private final BooleanSupplier holdsLease;
  private final BooleanSupplier hasSucceeded;
  private final HangWatch watch;

  /** The group's latest known times, which stay in force while the agent rejoins. */
  private volatile Optional<GroupTimes> times = Optional.empty();

  private volatile boolean unkillable;
  private boolean checked;

  /** Creates the monitor. This must precede the program's first start. */
  HangMonitor(
      RunSettings settings,
      WatchedProgram program,
      AgentStatus status,
      BooleanSupplier holdsLease,
      BooleanSupplier hasSucceeded) {
    this.settings = settings;
    this.program = program;
    this.status = status;
    this.holdsLease = holdsLease;
    this.hasSucceeded = hasSucceeded;
    boolean early = settings.hangRestarts() == RunSettings.HangRestarts.EARLY;
    watch = new HangWatch(program::processes, early, status::log);
    Supervision member = status.member();
    member.explainChecksWith(new CheckEvidence(watch, member::probes, member::reportChecks));
    program.offerWatchdog(command -> watch.withWatchdog(command, maxSilence()));
  }

  private Duration maxSilence() {
    status.groupTimes().ifPresent(latest -> times = Optional.of(latest));
    return times.map(GroupTimes::maxSilence).orElse(Duration.ZERO);
  }

  private Duration startTime() {
    Duration deadline = times.map(GroupTimes::promoteDeadline).orElse(Duration.ZERO);
    return settings.mode() instanceof RunSettings.Warm warm
            && warm.startTimeout().compareTo(deadline) > 0
        ? warm.startTimeout()
        : deadline;
  }

  /** Returns whether the program has outlived SIGKILL for several seconds. Thread-safe. */
  boolean isUnkillable() {
    return unkillable;
  }

  @Override
  public void run() {
    Optional<Findings> findings = program.instance().map(this::sample);
    unkillable = findings.filter(Findings::unkillable).isPresent();
    if (findings.filter(Findings::progress).isPresent()) {
      status.member().progress();
    }
    boolean reached = findings.filter(Findings::checked).isPresent() && settings.isCold();
    if (reached != checked) {
      checked = reached;
      status.member().settleUnless(reached);
    }
    // Under --api, the holders of the grants give the signs of progress.
    boolean hasOtherSigns = settings.mode() instanceof RunSettings.Api;
    findings
        .flatMap(Findings::condition)
        .filter(condition -> !hasOtherSigns || condition.kind() != Kind.UNCHECKED)
        .ifPresentOrElse(this::report, () -> status.clear(KEY));
  }

  private Findings sample(Instance instance) {
    // A program that says that it is not ready may close its port, as if it were starting.
    boolean starting =
        instance.phase() == Instance.Phase.RUNNING
            && ((holdsLease.getAsBoolean() && !hasSucceeded.getAsBoolean())
                || status.has(AgentStatus.READINESS));
    return watch.sample(
        starting ? new Instance(instance.startedAtNanos(), Instance.Phase.STARTING) : instance,
        status.member().probes(),
        maxSilence(),
        startTime());
  }

  /** A program that hangs on a standby is no last resort either, and its recovery is news. */
  private void report(Condition found) {
    boolean standby = found.is(Source.WORK, Kind.HUNG) && !holdsLease.getAsBoolean();
    Source source = standby ? Source.SERVICE : found.source();
    status.set(KEY, new Condition(source, found.kind(), found.text()), watch.workedAtNanos());
  }

  @Override
  public void close() {
    watch.close();
  }
}
