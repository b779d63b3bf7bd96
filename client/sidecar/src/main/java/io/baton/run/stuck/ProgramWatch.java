package io.baton.run.stuck;

import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.internal.runtime.Takeover;
import io.baton.files.internal.WorkVerdict;
import io.baton.files.internal.fitness.Condition;
import io.baton.run.AgentStatus;
import io.baton.run.RunSettings;
import io.baton.run.stuck.WatchedProgram.Instance;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Watches a command or units as a whole, reports the verdict with its evidence, and restarts them
 * if the settings say so. Run it once a second, from one thread at a time.
 */
public final class ProgramWatch implements Runnable, AutoCloseable {
  private static final String SOURCE = "program";

  private final RunSettings settings;
  private final WatchedProgram program;
  private final AgentStatus status;
  private final Takeover takeover;
  private final HangWatch watch;
  private final @Nullable UnhealthyRestarts restarts;

  /** Under {@code --api}, the holders of the grants give the signs of progress. */
  private final boolean hasOtherSigns;

  /** The group's latest known times, which stay in force while the agent rejoins. */
  private volatile Optional<GroupTimes> times = Optional.empty();

  private volatile boolean unkillable;

  /** Creates the watch. This must precede the program's first start. */
  public ProgramWatch(
      RunSettings settings, WatchedProgram program, AgentStatus status, Takeover takeover) {
    this.settings = settings;
    this.program = program;
    this.status = status;
    this.takeover = takeover;
    hasOtherSigns = settings.mode() instanceof RunSettings.Api;
    watch = new HangWatch(program::processes, status::log);
    restarts =
        settings.restartUnhealthy()
            ? new UnhealthyRestarts(settings, program, status, takeover)
            : null;
    takeover.explainChecksWith(new CheckEvidence(watch, takeover::probes, takeover::reportChecks));
    program.offer(command -> watch.withWatchdog(command, maxSilence()));
  }

  private Duration maxSilence() {
    status.groupTimes().ifPresent(latest -> times = Optional.of(latest));
    return times.map(GroupTimes::maxSilence).orElse(Duration.ZERO);
  }

  /** Returns whether the program has outlived SIGKILL for several seconds. Thread-safe. */
  public boolean isUnkillable() {
    return unkillable;
  }

  @Override
  public void run() {
    long nowNanos = System.nanoTime();
    Duration maxSilence = maxSilence();
    Optional<Instance> instance = program.instance();
    Optional<Findings> findings =
        instance.map(each ->
            watch.sample(
                new io.baton.run.stuck.Instance(
                    each.startedAtNanos(),
                    io.baton.run.stuck.Instance.Phase.valueOf(each.phase().name())),
                takeover.probes(),
                maxSilence,
                startTime()));
    unkillable = findings.filter(Findings::unkillable).isPresent();
    findings
        .flatMap(Findings::condition)
        .filter(each -> !hasOtherSigns || each.kind() != Condition.Kind.UNCHECKED)
        .ifPresentOrElse(
            each -> status.setVerdict(SOURCE, verdictOf(each)), () -> status.clearVerdict(SOURCE));
    Optional<GroupTimes> known = times;
    if (restarts != null && known.isPresent()) {
      restarts.sample(nowNanos, instance, startTime(), known.get());
    }
  }

  private Duration startTime() {
    Duration deadline = times.map(GroupTimes::promoteDeadline).orElse(Duration.ZERO);
    return settings.mode() instanceof RunSettings.Warm warm
            && warm.startTimeout().compareTo(deadline) > 0
        ? warm.startTimeout()
        : deadline;
  }

  private static Verdict verdictOf(Condition condition) {
    String[] parts = condition.text().split(": ", 2);
    return new Verdict(
        WorkVerdict.valueOf(parts[0].toUpperCase(Locale.ROOT)),
        condition.is(Condition.Source.WORK, Condition.Kind.HUNG),
        parts[1]);
  }

  @Override
  public void close() {
    watch.close();
  }
}
