package io.baton.run.stuck;

import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.internal.runtime.Takeover;
import io.baton.run.AgentStatus;
import io.baton.run.RunSettings;
import io.baton.run.stuck.RestartSchedule.Health;
import io.baton.run.stuck.WatchedProgram.Instance;
import io.baton.run.stuck.WatchedProgram.Phase;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** Carries out {@code --restart-unhealthy}. Used only by the thread of {@link ProgramWatch}. */
final class UnhealthyRestarts {
  private static final int MAX_DETAIL_LENGTH = 512;

  private final RunSettings settings;
  private final WatchedProgram program;
  private final AgentStatus status;
  private final Takeover takeover;
  private final RestartSchedule schedule;
  private Optional<Instance> previous = Optional.empty();
  private boolean justRestarted;
  private boolean awaitsStart;
  private boolean paused;

  UnhealthyRestarts(
      RunSettings settings, WatchedProgram program, AgentStatus status, Takeover takeover) {
    this.settings = settings;
    this.program = program;
    this.status = status;
    this.takeover = takeover;
    schedule = new RestartSchedule(settings.restartWindow());
  }

  /** Records a sample. */
  void sample(long nowNanos, Optional<Instance> instance, Duration startTime, GroupTimes times) {
    paused = takeover.isPaused().orElse(paused);
    Optional<Verdict> hang = status.hang();
    Optional<Instance> running = instance.filter(each -> each.phase() == Phase.RUNNING);
    // The restart is reported for at least one interval, so that the history gets it.
    if (!justRestarted && instance.equals(previous) && running.equals(instance)) {
      status.setRestart("");
    }
    if (awaitsStart && running.isPresent() && !running.equals(previous)) {
      status.log("the program has been started again");
      awaitsStart = false;
    }
    previous = instance;
    justRestarted = false;

    Health health =
        running.isEmpty() || paused || status.hasProgramProblem() || hang.isEmpty()
            ? Health.FINE
            : Health.UNHEALTHY;
    if (schedule.isDue(nowNanos, health, startTime)) {
      Duration grace =
          hang.isPresent()
              ? WatchedProgram.HUNG_STOP_GRACE
              : Objects.requireNonNullElse(settings.stop().grace(), times.demoteDeadline());
      String reason = hang.orElseThrow().detail();
      if (program.restart(running.orElseThrow(), grace)) {
        report("restart " + schedule.onRestart(nowNanos) + " of the unhealthy program: " + reason);
      }
    }
  }

  /** The number precedes the colon, because the coordinators record only changes of that part. */
  private void report(String detail) {
    status.log(detail);
    status.setRestart(detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH)));
    justRestarted = true;
    awaitsStart = true;
  }
}
