package io.baton.run;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.replication.ReplicatedService;
import io.baton.run.core.Outcome;
import io.baton.run.core.Program;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The program in one mode of {@code baton run}. The methods up to {@link #close} are the blocking
 * forms of the {@link Program.Step steps}, and only the {@link WorkloadThread} calls them. A stop
 * that needed force throws {@link io.baton.agent.ForcedStopException}. The other methods are
 * thread-safe.
 */
public interface Workload {
  Outcome standBy() throws IOException, InterruptedException;

  void arm() throws IOException, InterruptedException;

  void activate() throws IOException, InterruptedException;

  Outcome watch() throws IOException, InterruptedException;

  default void restart() throws IOException, InterruptedException {
    throw new IOException("only a recipe's service is restarted on request");
  }

  void terminate(Duration grace) throws IOException, InterruptedException;

  void deactivate(MonotonicDeadline deadline, boolean hung, String reason);

  void kill();

  void disarm(String reason);

  void close();

  /** Receives the lease, before {@link #arm}. It counts as held until {@link #disarm}. */
  void assign(Lease lease);

  boolean holdsLease();

  /** Returns whether a start has failed only because the guard has enforced the deadline. */
  default boolean hasLeaseExpired() {
    return false;
  }

  /** Passes renewals on to whatever enforces the deadline. Call it several times a second. */
  void refreshDeadline();

  /** Begins to kill the work under a lease. */
  void emergencyStop();

  /** Returns the listener for the member's leases, given the one that reaches the supervisor. */
  default RoleListener listener(RoleListener supervisor) {
    return supervisor;
  }

  /** Registers that listener, unless floating addresses are held around this work. */
  default void listenTo(AgentBuilder agentBuilder, RoleListener supervisor) {
    agentBuilder.listener(supervisor);
  }

  /** Returns the service for the agent to drive, if the command has a recipe. */
  default Optional<ReplicatedService> replicatedService() {
    return Optional.empty();
  }

  /** Returns the program to watch for hangs, or empty if a recipe's probes do that. */
  Optional<WatchedProgram> program();

  /** Receives the agent once it has started, before the first step. */
  default void attach(Agent agent) throws IOException {}

  /** Returns why the member must not be active, or an empty string. Called every second. */
  default String findProblem() {
    return "";
  }

  /** Returns why a promotion would probably fail, or an empty string. It may block. */
  default String checkStandby() throws InterruptedException {
    return "";
  }

  boolean isCommandRunning();

  /** Passes on a signal that the supervisor has received. */
  void forward(Signal signal);

  /** Does what must precede the closing of the agent. It may block while the program works. */
  default void prepareShutdown() {}

  /** Returns how long {@link #close} lets the command stop. */
  Duration shutdownGrace();
}
