package io.baton.run.stuck;

import io.baton.agent.internal.health.ProbeStatus;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.internal.runtime.Takeover;
import io.baton.files.internal.WorkVerdict;
import io.baton.run.AgentStatus;
import io.baton.run.RunSettings;
import io.baton.run.stuck.StallRule.Finding;
import io.baton.run.stuck.WatchedProgram.Instance;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Watches a command or units as a whole, reports the verdict with its evidence, and restarts them
 * if the settings say so. Run it once a second, from one thread at a time.
 */
public final class ProgramWatch implements Runnable, AutoCloseable {
  private static final String SOURCE = "program";

  /** The longest wait for a first keepalive, before the program is reported as unwatched. */
  private static final Duration FIRST_KEEPALIVE = Duration.ofMinutes(1);

  private static final Verdict UNWATCHED =
      Verdict.remark(
          WorkVerdict.UNWATCHED,
          "the program has no health check and has not yet sent WATCHDOG=1, so only a stopped"
              + " process or a blocked disk is noticed");

  private final RunSettings settings;
  private final WatchedProgram program;
  private final AgentStatus status;
  private final Takeover takeover;
  private final Watchdog watchdog;
  private final OwnChecks ownChecks;
  private final @Nullable UnhealthyRestarts restarts;

  /** Under {@code --api}, the holders of the grants give the signs of progress. */
  private final boolean hasOtherSigns;

  /** The group's latest known times, which stay in force while the agent rejoins. */
  private volatile Optional<GroupTimes> times = Optional.empty();

  private volatile boolean unkillable;
  private @Nullable Watched watched;
  private Finding finding = Finding.NONE;

  private record Watched(long startedAtNanos, StallRule rule, MainProcess main) {}

  /** Creates the watch. This must precede the program's first start. */
  public ProgramWatch(
      RunSettings settings, WatchedProgram program, AgentStatus status, Takeover takeover) {
    this.settings = settings;
    this.program = program;
    this.status = status;
    this.takeover = takeover;
    hasOtherSigns = settings.mode() instanceof RunSettings.Api;
    CheckEvidence evidence = new CheckEvidence(program, takeover, status::log);
    restarts =
        settings.restartUnhealthy()
            ? new UnhealthyRestarts(settings, program, status, takeover, evidence)
            : null;
    watchdog = new Watchdog(this::maxSilence, status::log);
    ownChecks = new OwnChecks(() -> ListeningPorts.ofTrees(program.processes()), status::log);
    takeover.explainChecksWith(evidence);
    program.offer(watchdog);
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
    Optional<ProbeStatus> failed =
        instance
            .filter(
                each -> (restarts != null || !maxSilence.isZero()) && !status.hasProgramProblem())
            .flatMap(each -> ownChecks.failing(takeover.probes(), each.startedAtNanos()));
    if (instance.isPresent()) {
      sample(nowNanos, instance.get(), failed, maxSilence);
    } else {
      watched = null;
      unkillable = false;
      finding = Finding.NONE;
      status.clearVerdict(SOURCE);
    }
    Optional<GroupTimes> known = times;
    if (restarts != null && known.isPresent()) {
      restarts.sample(nowNanos, instance, finding, failed, startTime(), known.get());
    }
  }

  private Duration startTime() {
    Duration deadline = times.map(GroupTimes::promoteDeadline).orElse(Duration.ZERO);
    return settings.mode() instanceof RunSettings.Warm warm
            && warm.startTimeout().compareTo(deadline) > 0
        ? warm.startTimeout()
        : deadline;
  }

  private void sample(
      long nowNanos, Instance instance, Optional<ProbeStatus> failed, Duration maxSilence) {
    Watched current = watched;
    if (current == null || current.startedAtNanos() != instance.startedAtNanos()) {
      current =
          new Watched(instance.startedAtNanos(), new StallRule(nowNanos), new MainProcess(program));
      watched = current;
      finding = Finding.NONE;
    }
    Watchdog.Signs signs = watchdog.signs();
    StallRule.Sample seen =
        new StallRule.Sample(
            nowNanos,
            instance.phase(),
            current.main().read(),
            signs,
            failed.isPresent(),
            maxSilence,
            startTime());
    Finding next = current.rule().sample(seen);
    unkillable = current.rule().resistsKill();
    if (next == Finding.NONE) {
      Duration age = Duration.ofNanos(nowNanos - instance.startedAtNanos());
      if (!signs.due() && isUnwatched(age, maxSilence)) {
        status.setVerdict(SOURCE, UNWATCHED);
      } else {
        status.clearVerdict(SOURCE);
      }
      if (finding != Finding.NONE) {
        status.log("the program makes progress again");
      }
    } else if (next != finding) {
      report(next, failed);
    }
    finding = next;
  }

  private boolean isUnwatched(Duration age, Duration maxSilence) {
    return !hasOtherSigns
        && !maxSilence.isZero()
        && (age.compareTo(maxSilence) >= 0 || age.compareTo(FIRST_KEEPALIVE) >= 0)
        && !takeover.hasChecks();
  }

  private void report(Finding found, Optional<ProbeStatus> failed) {
    ProcessEvidence evidence = ProcessEvidence.ofTrees(program.processes());
    String cause =
        switch (found) {
          case NO_KEEPALIVE -> "the program has sent no WATCHDOG=1 within max-silence";
          case NO_FIRST_KEEPALIVE -> "the program has not sent its first WATCHDOG=1 in time";
          case CHECK_FAILS ->
              "check " + failed.orElseThrow().name() + " has failed for max-silence";
          case TRIGGERED -> "the program has sent WATCHDOG=trigger";
          case UNKILLABLE -> "the program has not ended after SIGKILL";
          case BLOCKED -> "the main process has not moved within max-silence";
          case NONE, UNUSUAL -> "the program has made no progress for unusually long";
        };
    String summary = evidence.summary();
    Verdict verdict =
        new Verdict(
            found == Finding.UNKILLABLE ? WorkVerdict.STUCK : WorkVerdict.STALLED,
            found.isHang(),
            summary.isEmpty() ? cause : summary + "; " + cause);
    status.setVerdict(SOURCE, verdict);
    status.log(verdict.code().detail(cause) + "; its threads are:");
    evidence.lines().forEach(status::log);
  }

  @Override
  public void close() {
    watchdog.close();
  }
}
