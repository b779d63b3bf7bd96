package io.baton.run.api;

import io.baton.agent.Lease;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMode;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.SupervisedCommand;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import java.io.IOException;
import java.util.Optional;

/** Treats a command that asks for its grants as a permanent standby: no role is pushed into it. */
record ApiMode(Program program, SupervisedCommand command, LocalApi api, AgentStatus status)
    implements CommandMode {
  @Override
  public Optional<ProgramExit> standBy() throws IOException, InterruptedException {
    // The cleanup after an earlier instance's grants may kill the whole command, and a guard whose
    // deadline has passed starts nothing.
    api.awaitNoGrants();
    status.setProgramProblem("");
    command.start(program);
    status.ready();
    return Optional.of(command.awaitExit());
  }

  @Override
  public void activate(LeaseEnvironment environment) {}

  @Override
  public void deactivate(Lease lease, LeaseEnvironment environment, MonotonicDeadline deadline) {}

  @Override
  public String deactivationStep() {
    return "waiting for the holders to release";
  }
}
