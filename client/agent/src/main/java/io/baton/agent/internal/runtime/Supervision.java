package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.health.ProbeStatus;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.health.WorkState;
import io.baton.files.internal.fitness.Condition;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Lets a supervisor report what its program does, which the agent cannot see. The agent times each
 * start, and ends the lease if one uses up its allowance. Thread-safe, and never blocks.
 *
 * <p>So that no grant comes first, set the initial conditions and call {@link #settleUnless} before
 * the member becomes READY. Both outlast leases and memberships.
 */
public interface Supervision {
  /** Also stops watching the JVM's threads, which only wait for the processes that do the work. */
  static Supervision of(Agent agent, String group) {
    GroupEngine engine = ((RunningAgent) agent).engine().groups().get(group);
    engine.work().close();
    return new CoreSupervision(group, engine::drive, engine);
  }

  /** See {@link io.baton.agent.internal.witness.CrashWitnesses#useGuard}. */
  static void leaveCrashReport(Agent agent, Consumer<String> guard) {
    ((RunningAgent) agent).wiring().witnesses().useGuard(guard);
  }

  /** Returns an instance for a simulation, which drives the core itself and runs no checks. */
  static Supervision onCore(String group, Consumer<BiConsumer<AgentCore, AgentInstant>> driver) {
    return new CoreSupervision(group, driver, null);
  }

  /**
   * Sets the condition under a key.
   *
   * @param workedAtNanos for a failure, the {@link System#nanoTime} at which the work was last
   *     known to run, or empty if that is unknown
   */
  void set(String key, Condition condition, OptionalLong workedAtNanos);

  void clear(String key);

  /**
   * Makes a start succeed only after the settle time, unless a check is known to reach the started
   * program itself. A check of a dependency, or of another process on its port, proves nothing.
   */
  void settleUnless(boolean checked);

  /**
   * Records when the work was last known to run. Call it before reporting a crash that was noticed
   * late, which otherwise counts from its report.
   *
   * @param epoch the epoch of the work's lease, or 0 for all leases
   */
  void lastWorked(long epoch, OptionalLong workedAtNanos);

  /** Records a crash, and begins a new start under the same lease. */
  void restarting(String reason);

  /** Records that the restarted program runs. Its checks or its settle time count from now. */
  void launched();

  /** Stops the settle time, or lets it count anew. This is no failure. */
  void setWorking(boolean working);

  /** Lets the allowance of the current start count anew, for ten minutes at most. */
  void progress();

  /** Gives up all leases, because their work has failed. */
  void crashed(String reason);

  /** Gives up one slot whose work has failed, unless its lease has ended. The others stay. */
  void slotCrashed(int slot, long epoch, String reason);

  /** Gives up the lease as lapsed, because its work was killed at the lease's deadline. */
  void lapsed(String reason);

  /** Calls the listener now and on each change, under the agent's lock, so it must only enqueue. */
  void listen(Consumer<WorkState> listener);

  /** Returns the states of the group's checks that probe the program, while they run. */
  List<ProbeStatus> probes();

  /**
   * Passes each verdict of the checks through a function before it is reported. The function runs
   * under the agent's lock, and must not block. Call {@link #reportChecks} if its result changes.
   */
  void explainChecksWith(UnaryOperator<Verdict> function);

  void reportChecks();
}
