package io.baton.run;

import io.baton.run.core.Outcome;
import io.baton.run.guard.GuardClient;
import java.io.IOException;

/** Runs the command only while the member is active. */
final class ColdMode extends CommandWorkload {
  ColdMode(RunSettings settings, GuardClient guard, AgentStatus status, CommandMetrics metrics) {
    super(settings, new SupervisedCommand(settings, guard, metrics), guard, status);
  }

  @Override
  public Outcome standBy() {
    status.ready();
    return Outcome.DONE;
  }

  @Override
  public void activate() throws IOException, InterruptedException {
    command.start(environment());
  }

  @Override
  protected String deactivationStep() {
    return "sending " + settings.stop().signal();
  }

  @Override
  protected void makePassive(MonotonicDeadline deadline) {
    command.stop(deadline);
  }
}
