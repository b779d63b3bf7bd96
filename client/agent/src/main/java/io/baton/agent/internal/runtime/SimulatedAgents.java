package io.baton.agent.internal.runtime;

import static java.util.stream.Collectors.toSet;

import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Lets the test kit keep the agents of a runtime in step with a clock that jumps. Every wait ends
 * with the input that it is waiting for, so nothing is polled. Not thread-safe.
 */
public final class SimulatedAgents {
  private record Transition(LeaseLifecycle lease, LeaseLifecycle.Phase phase) {}

  private final SharedRuntime runtime;
  private final Set<Transition> blocked = new HashSet<>();

  public SimulatedAgents(SharedRuntime runtime) {
    this.runtime = runtime;
  }

  /** Cuts the agents' subscriptions off, which the coordinator cannot attribute to a member. */
  public void setPartitioned(boolean partitioned) {
    runtime.engines().forEach(engine -> engine.subscriptions().setSuspended(partitioned));
  }

  /** Makes the agents act as if their work had been silent for a long time, or ends that. */
  public void setStalled(boolean stalled) {
    for (AgentEngine engine : runtime.engines()) {
      engine.groups().all().forEach(group -> group.hangs().simulateStall(stalled));
    }
  }

  /** Ends the closed agents whose work is still running, as the exit of their process would. */
  public void exit() {
    runtime.engines().forEach(engine -> engine.drive(AgentCore::abandonShutdown));
  }

  /** Performs whatever is due without waiting for the watchdog, and sends keepalives. */
  public void renew() {
    runtime.engines().forEach(engine -> engine.drive(AgentCore::renewNow));
  }

  /**
   * Waits until the agents with these sessions have handled the acknowledgement of their last
   * keepalive, or have lost their stream. A jump before that would look like a silent coordinator.
   */
  public void awaitAcknowledgements(Set<Long> sessions, Duration timeout) {
    for (AgentEngine engine : runtime.engines()) {
      await(engine, timeout, core -> sessions.stream().noneMatch(core::awaitsAcknowledgement));
    }
  }

  /**
   * Waits until no lease is starting or stopping. A lease that takes longer than the timeout is
   * considered blocked, and is not waited for again in that phase.
   */
  public void awaitCallbacks(Duration timeout) {
    for (AgentEngine engine : runtime.engines()) {
      if (!await(engine, timeout, core -> blocked.containsAll(transitions(core)))) {
        blocked.addAll(engine.driveAndGet((core, now) -> transitions(core)));
      }
    }
  }

  private static Set<Transition> transitions(AgentCore core) {
    return core.leases().stream()
        .filter(SimulatedAgents::isInTransition)
        .map(lease -> new Transition(lease, lease.phase()))
        .collect(toSet());
  }

  private static boolean isInTransition(LeaseLifecycle lease) {
    return switch (lease.phase()) {
      case STARTING, STOPPING -> true;
      case ACTIVE -> lease.isReleaseRequested();
      case WAITING, STOPPED -> false;
    };
  }

  /** Returns whether the condition became true in time. Preserves an interrupt for the caller. */
  private static boolean await(
      AgentEngine engine, Duration timeout, Predicate<AgentCore> condition) {
    AgentCore core = engine.driveAndGet((guardedByEngine, now) -> guardedByEngine);
    long endNanos = System.nanoTime() + timeout.toNanos();
    boolean interrupted = false;
    synchronized (engine) {
      while (!condition.test(core) && endNanos - System.nanoTime() > 0) {
        try {
          TimeUnit.NANOSECONDS.timedWait(engine, endNanos - System.nanoTime());
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      return condition.test(core);
    }
  }
}
