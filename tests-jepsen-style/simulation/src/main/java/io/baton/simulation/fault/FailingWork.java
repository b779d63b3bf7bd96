package io.baton.simulation.fault;

import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAdministrator;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Gives the members the flaws of {@link Feature#FAILING_WORK}, and repairs them.
 *
 * <p>Among faults that follow each other within seconds, no group stays in any state. The flaws
 * therefore outlast the other faults by a <em>calm phase</em>, which only an operator disturbs.
 */
public final class FailingWork {
  /** How many times as long as the other faults the calm phase lasts. */
  public static final int CALM_FACTOR = 2;

  /** Covers the last fault's slow stop or close, and the wait after a restore. */
  private static final long RECOVERY_NANOS = 60 * SimScheduler.SECOND;

  private static final List<WorkFlaw.Kind> KINDS = List.of(WorkFlaw.Kind.values());

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final Map<SimAgent, WorkFlaw> flaws = new HashMap<>();
  private long calmFrom = Long.MAX_VALUE;
  private long calmUntil = Long.MAX_VALUE;

  public FailingWork(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
  }

  public void begin() {
    cluster.agents().stream().filter(each -> !cluster.isTwin(each)).forEach(this::changeFlaw);
  }

  /** Begins the calm phase, with which all flaws end. */
  public void beginCalm(long untilNanos) {
    calmFrom = scheduler.now();
    calmUntil = untilNanos;
    operateLater();
  }

  public boolean isOver() {
    return scheduler.now() >= calmUntil;
  }

  public boolean isCalm() {
    return scheduler.now() >= calmFrom && !isOver();
  }

  /** Returns whether only the flaws and the operator can explain an outage now. */
  public boolean isOnlyTrouble() {
    return isCalm() && scheduler.now() - calmFrom >= RECOVERY_NANOS;
  }

  /** Returns the agent's flaw. If the agent cannot report a hang, its process dies. */
  public WorkFlaw of(SimAgent agent) {
    WorkFlaw flaw = isOver() ? WorkFlaw.NONE : flaws.getOrDefault(agent, WorkFlaw.NONE);
    boolean unreportable = flaw.kind().isHang() && !agent.isFull();
    return unreportable ? new WorkFlaw(WorkFlaw.Kind.DIES, flaw.afterNanos()) : flaw;
  }

  private void changeFlaw(SimAgent agent) {
    WorkFlaw flaw =
        random.nextBoolean()
            ? WorkFlaw.NONE
            : new WorkFlaw(
                KINDS.get(random.nextInt(1, KINDS.size())),
                seconds(6, random.nextInt(4) == 0 ? 200 : 15));
    cluster.trace(agent.id(), () -> "has " + flaw);
    flaws.put(agent, flaw);
    scheduler.after(seconds(60, 500), () -> changeFlaw(agent));
  }

  private void operateLater() {
    scheduler.after(
        seconds(10, 60),
        () -> {
          if (isCalm()) {
            operate();
            operateLater();
          }
        });
  }

  private void operate() {
    SimAdministrator administrator = cluster.administrator();
    List<SimAgent> holders =
        cluster.agents().stream().filter(each -> !each.validLeases().isEmpty()).toList();
    if (holders.isEmpty()) {
      return;
    }
    SimAgent holder = holders.get(random.nextInt(holders.size()));
    long nanos = Math.min(seconds(30, 300), calmUntil - scheduler.now());
    switch (random.nextInt(8)) {
      case 0 -> administrator.pause(nanos / 10 + SimScheduler.SECOND);
      case 1, 2 -> administrator.switchover(false);
      case 3 -> administrator.drainHost(holder, nanos);
      default -> administrator.drain(holder, nanos);
    }
  }

  private long seconds(int min, int max) {
    return random.nextInt(min * 1_000, max * 1_000) * SimScheduler.MILLI;
  }
}
