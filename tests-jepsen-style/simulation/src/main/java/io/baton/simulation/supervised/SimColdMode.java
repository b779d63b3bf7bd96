package io.baton.simulation.supervised;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.run.core.Outcome;
import io.baton.run.core.Outcome.Kind;
import io.baton.run.core.Policy;
import io.baton.run.core.Program;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the supervisor's calls as the cold mode does. A call begins after a short delay, so
 * the next call can cancel it before it has done anything. A stop that is interrupted kills.
 */
final class SimColdMode implements Program {
  private final SimulatedCluster cluster;
  private final SimAgent agent;
  private final SimProcess process;
  private final SimGuard guard;
  private final Runnable onChange;
  private @Nullable LeaseLifecycle lease;
  private @Nullable SimCommand command;
  private long calls;

  /** The response of the call that waits for the program's exit. */
  private @Nullable Consumer<Outcome> waiting;

  private boolean stopping;

  /**
   * Creates an instance without a program.
   *
   * @param onChange runs when the program has ended, or is seen to hang
   */
  SimColdMode(SimulatedCluster cluster, SimAgent agent, Runnable onChange) {
    this.cluster = cluster;
    this.agent = agent;
    this.process = agent.process();
    this.guard = new SimGuard(cluster.scheduler(), agent, this::onDeadline);
    this.onChange = onChange;
  }

  void assign(LeaseLifecycle granted) {
    lease = granted;
  }

  @Nullable SimCommand command() {
    return command;
  }

  @Override
  public void begin(Call call, Consumer<Outcome> done) {
    calls++;
    waiting = null;
    if (stopping) {
      stopping = false;
      kill();
    }
    unlessSuperseded(cluster.random().nextLong(10 * SimScheduler.MILLI), () -> run(call, done));
  }

  private void run(Call call, Consumer<Outcome> done) {
    switch (call.step()) {
      case STAND_BY, IDLE -> done.accept(Outcome.DONE);
      case ARM ->
          done.accept(
              guard.arm(Objects.requireNonNull(lease))
                  ? Outcome.DONE
                  : Kind.FAILED.because("the lease has expired"));
      case ACTIVATE, RESTART -> done.accept(activate());
      case WATCH -> awaitExit(done);
      case TERMINATE, DEACTIVATE -> stop(call.limit(), done);
      case DEACTIVATE_HUNG, CLOSE -> stop(Policy.HUNG_STOP_GRACE, done);
      case KILL -> {
        kill();
        done.accept(Outcome.DONE);
      }
      case DISARM -> {
        guard.disarm();
        done.accept(Outcome.DONE);
      }
    }
  }

  private Outcome activate() {
    kill();
    if (guard.hasExpired()) {
      return Kind.LEASE_EXPIRED.because("the guard's deadline has passed");
    }
    command = new SimCommand(cluster, agent, Objects.requireNonNull(lease), this::onCommandChanged);
    command.start();
    return Outcome.DONE;
  }

  private void stop(@Nullable Duration limit, Consumer<Outcome> done) {
    if (command == null || !command.isRunning()) {
      done.accept(Outcome.DONE);
      return;
    }
    stopping = true;
    command.sendStopSignal();
    awaitExit(exit -> done.accept(exit.isDone() ? exit : Kind.KILLED.because(exit.text())));
    if (limit != null) {
      unlessSuperseded(limit.toNanos(), this::kill);
    }
  }

  private void awaitExit(Consumer<Outcome> done) {
    waiting = done;
    onCommandChanged();
  }

  private void onCommandChanged() {
    onChange.run();
    Outcome exit = command == null ? null : command.exit();
    Consumer<Outcome> done = waiting;
    if (exit != null && done != null) {
      waiting = null;
      stopping = false;
      done.accept(exit);
    }
  }

  @Override
  public void killNow() {
    guard.expireNow();
  }

  private void onDeadline() {
    if (command != null && command.isRunning()) {
      cluster.recordCase(CoverageCase.PROGRAM_KILLED_BY_GUARD, !process.isRunning());
      command.end(Kind.LEASE_EXPIRED.because("the guard has killed it"));
    }
  }

  private void kill() {
    if (command != null) {
      command.end(Kind.KILLED.because("the supervisor has killed it"));
    }
  }

  private void unlessSuperseded(long delayNanos, Runnable action) {
    long call = calls;
    Runnable ifLatest =
        () -> {
          if (call == calls) {
            action.run();
          }
        };
    cluster.scheduler().after(delayNanos, () -> process.run(ifLatest));
  }
}
