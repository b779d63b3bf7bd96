package io.baton.run;

import io.baton.agent.Lease;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.util.Optional;

/** Runs the command only while the member is active. */
final class ColdMode implements CommandMode {
  private final SupervisedCommand command;
  private final MemberStatus status;
  private final Signal stopSignal;

  ColdMode(SupervisedCommand command, MemberStatus status, Signal stopSignal) {
    this.command = command;
    this.status = status;
    this.stopSignal = stopSignal;
  }

  @Override
  public void activate(LeaseEnvironment environment) throws IOException, InterruptedException {
    command.start(environment);
  }

  @Override
  public String deactivationStep() {
    return "sending " + stopSignal;
  }

  @Override
  public void deactivate(Lease lease, LeaseEnvironment environment, MonotonicDeadline deadline) {
    command.stop(deadline);
  }

  @Override
  public Optional<ProgramExit> standBy() {
    status.ready();
    return Optional.empty();
  }
}
