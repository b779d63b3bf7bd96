package io.baton.run;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.RoleListener;
import io.baton.agent.replication.ReplicatedService;
import io.baton.run.os.Signal;
import io.baton.run.stuck.WatchedProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The work that a supervisor runs under its member's grants. Thread-safe. */
public interface Workload extends RoleListener {
  /** Registers for the member's leases, unless floating addresses are held around this work. */
  default void listenTo(AgentBuilder agentBuilder) {
    agentBuilder.listener(this);
  }

  /** Returns the service for the agent to drive, if the command has a recipe. */
  default Optional<ReplicatedService> replicatedService() {
    return Optional.empty();
  }

  /** Returns the program to watch for hangs, or empty if a recipe's probes do that. */
  Optional<WatchedProgram> program();

  /** Receives the agent once it has started, before {@link #start}. */
  default void attach(Agent agent) throws IOException {}

  /** Makes the member a standby. */
  void start();

  /** Returns why the member must not be active, or an empty string. Called every second. */
  default String findProblem() {
    return "";
  }

  /** Returns why a promotion would probably fail, or an empty string. It may block. */
  default String checkStandby() throws InterruptedException {
    return "";
  }

  boolean holdsLease();

  boolean isCommandRunning();

  /** Passes renewals on to whatever enforces the deadline. Call it several times a second. */
  void refreshDeadline();

  /** Passes on a signal that the supervisor has received. */
  void forward(Signal signal);

  /** Kills the work under a lease at once. Any thread may call this. */
  void emergencyStop();

  /** Announces that the agent is about to be closed. */
  default void beginShutdown() {}

  /**
   * Does the slow parts of a shutdown while the command still works, for as long as they progress.
   */
  default void prepareShutdown(Duration limitWithoutProgress) {}

  /** Returns how long {@link #close} lets the command stop. */
  Duration shutdownGrace();

  /** Stops what is still running. Call it after the agent has been closed. */
  void close();
}
