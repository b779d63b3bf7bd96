package io.baton.run.stuck;

import io.baton.agent.internal.health.ProbeStatus;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.internal.runtime.Takeover;
import io.baton.run.AgentStatus;
import io.baton.run.RunSettings;
import io.baton.run.stuck.RestartSchedule.Health;
import io.baton.run.stuck.WatchedProgram.Instance;
import io.baton.run.stuck.WatchedProgram.Phase;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/** Carries out {@code --restart-unhealthy}. Used only by the thread of {@link ProgramWatch}. */
final class UnhealthyRestarts {
  private static final int MAX_DETAIL_LENGTH = 512;

  private final RunSettings settings;
  private final WatchedProgram program;
  private final AgentStatus status;
  private final Takeover takeover;
  private final CheckEvidence evidence;
  private final RestartSchedule schedule;
  private Optional<Instance> previous = Optional.empty();
  private boolean justRestarted;
  private boolean paused;

  UnhealthyRestarts(
      RunSettings settings,
      WatchedProgram program,
      AgentStatus status,
      Takeover takeover,
      CheckEvidence evidence) {
    this.settings = settings;
    this.program = program;
    this.status = status;
    this.takeover = takeover;
    this.evidence = evidence;
    schedule = new RestartSchedule(settings.restartWindow());
  }

  void sample(long nowNanos, Optional<Instance> instance, GroupTimes times) {
    paused = takeover.isPaused().orElse(paused);
    Optional<Verdict> hang = status.hang();
    Optional<ProbeStatus> failed =
        takeover.probes().stream()
            .filter(ProbeStatus::hasBegunToFail)
            .max(Comparator.comparingLong(probe -> probe.passedAtNanos().orElseThrow()));
    Optional<Instance> running = instance.filter(each -> each.phase() == Phase.RUNNING);
    // The restart is reported for at least one interval, so that the history gets it.
    if (!justRestarted
        && instance.equals(previous)
        && running.equals(instance)
        && (failed.isEmpty() || running.isEmpty())) {
      status.setRestart("");
    }
    previous = instance;
    justRestarted = false;

    Health health;
    if (running.isEmpty() || paused || status.hasProgramProblem()) {
      health = Health.FINE;
    } else if (hang.isPresent()) {
      health = Health.UNHEALTHY;
    } else {
      health = failed.map(probe -> healthOf(running.get(), probe)).orElse(Health.FINE);
    }
    if (schedule.isDue(nowNanos, health, startTime(times))) {
      Duration grace =
          hang.isPresent()
              ? WatchedProgram.HUNG_STOP_GRACE
              : Objects.requireNonNullElse(settings.stop().grace(), times.demoteDeadline());
      String reason =
          hang.map(Verdict::detail)
              .orElseGet(() -> evidence.explain(failed.orElseThrow().verdict().reason()));
      if (program.restart(running.orElseThrow(), grace)) {
        report("restart " + schedule.onRestart(nowNanos) + " of the unhealthy program: " + reason);
      }
    }
  }

  private static Health healthOf(Instance instance, ProbeStatus failed) {
    return failed.passedAtNanos().orElseThrow() - instance.startedAtNanos() > 0
        ? Health.UNHEALTHY
        : Health.STARTING;
  }

  private Duration startTime(GroupTimes times) {
    return settings.mode() instanceof RunSettings.Warm warm
            && warm.startTimeout().compareTo(times.promoteDeadline()) > 0
        ? warm.startTimeout()
        : times.promoteDeadline();
  }

  /** The number precedes the colon, because the coordinators record only changes of that part. */
  private void report(String detail) {
    status.log(detail);
    status.setRestart(detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH)));
    justRestarted = true;
  }
}
