package io.baton.simulation.supervised;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.run.core.Outcome;
import io.baton.run.core.Outcome.Kind;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One run of a supervised program. It knows nothing of its lease but the epoch, and writes until it
 * ends, even while its supervisor is paused. As long as faults are injected, it may crash, exit,
 * hang, or be slow to stop.
 */
public final class SimCommand {
  private static final int LONGEST_STOP_MILLIS = 30_000;

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final SimAgent agent;
  private final SimProcess supervisor;
  private final LeaseLifecycle lease;
  private final Runnable onChange;
  private @Nullable Outcome exit;
  private boolean stopping;
  private boolean hung;
  private boolean hangNoticed;

  /**
   * Creates a run that has not begun.
   *
   * @param onChange runs in the supervisor's process after an exit, and when a hang is noticed
   */
  SimCommand(SimulatedCluster cluster, SimAgent agent, LeaseLifecycle lease, Runnable onChange) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.agent = agent;
    this.supervisor = agent.process();
    this.lease = lease;
    this.onChange = onChange;
  }

  void start() {
    cluster.trace(agent.id(), () -> "program starts under " + lease);
    cluster.observer().programs().onStarted(this);
    writeLater();
    if (cluster.faults().allowsSlowWork() && random.nextBoolean()) {
      afterMillis(random.nextInt(random.nextBoolean() ? 8_000 : 60_000), this::failAtRandom);
    }
  }

  private void failAtRandom() {
    if (cluster.faults().allowsSlowWork() && !stopping) {
      switch (random.nextInt(8)) {
        case 0 -> end(Kind.COMPLETED.because("it exited with status 0"));
        case 1 -> end(Kind.KILLED.because("someone else has killed it"));
        case 2, 3 -> hang();
        default -> crash();
      }
    }
  }

  private void writeLater() {
    afterMillis(
        150 + random.nextInt(400),
        () -> {
          if (!hung) {
            cluster.observer().onWrite(agent, supervisor, lease, lease.isValidAt(agent.nanos()));
          }
          writeLater();
        });
  }

  public SimAgent agent() {
    return agent;
  }

  /** Returns the lease under which it was started. */
  public LeaseLifecycle lease() {
    return lease;
  }

  /** Returns whether it has processes. The guard kills them if the supervisor dies. */
  public boolean isRunning() {
    return exit == null && supervisor.alive();
  }

  public boolean isWorking() {
    return isRunning() && !hung && !stopping;
  }

  public boolean hangs() {
    return isRunning() && hung;
  }

  /** Returns whether the supervisor's watch has evidence of the hang. */
  public boolean hangsNoticeably() {
    return hangs() && hangNoticed;
  }

  @Nullable Outcome exit() {
    return exit;
  }

  public void crash() {
    if (!stopping) {
      end(Kind.CRASHED.because("it exited with status 1"));
    }
  }

  /** Lets it hang until it is killed. */
  public void hang() {
    if (isRunning() && !hung) {
      cluster.trace(agent.id(), () -> "program hangs");
      hung = true;
      afterMillis(
          random.nextInt(500, 8_000),
          () -> {
            hangNoticed = true;
            supervisor.run(onChange);
          });
    }
  }

  void sendStopSignal() {
    stopping = true;
    boolean slow = cluster.faults().allowsSlowWork() && random.nextInt(3) == 0;
    cluster.recordCase(CoverageCase.PROGRAM_STOPPED_SLOWLY, slow && isRunning());
    afterMillis(
        1 + random.nextInt(slow ? LONGEST_STOP_MILLIS : 30),
        () -> {
          if (!hung) {
            end(Outcome.DONE);
          }
        });
  }

  void end(Outcome outcome) {
    if (isRunning()) {
      cluster.trace(agent.id(), () -> "program ends: " + outcome);
      exit = outcome;
      supervisor.run(onChange);
    }
  }

  private void afterMillis(int millis, Runnable action) {
    Runnable ifRunning =
        () -> {
          if (isRunning()) {
            action.run();
          }
        };
    cluster.scheduler().after(millis * SimScheduler.MILLI, ifRunning);
  }
}
