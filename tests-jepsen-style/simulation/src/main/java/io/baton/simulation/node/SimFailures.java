package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.fault.WorkFlaw;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.supervised.SimCommand;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets the work of one membership fail as its {@link WorkFlaw} says, and knows which of that work
 * really runs.
 */
public final class SimFailures {
  private static final long SAMPLE_NANOS = SimScheduler.SECOND / 2;

  private final SimulatedCluster cluster;
  private final SimMembership membership;
  private final SimAgent agent;
  private final SimProcess process;
  private final SimHangs hangs;
  private boolean enabled;
  private boolean checkFails;
  private @Nullable SimCommand sampledRun;
  private long troubledAt;

  SimFailures(SimulatedCluster cluster, SimMembership membership, SimHangs hangs) {
    this.cluster = cluster;
    this.membership = membership;
    this.agent = membership.agent();
    this.process = agent.process();
    this.hangs = hangs;
    this.troubledAt = cluster.scheduler().now();
  }

  void start() {
    enabled = true;
    sampleLater();
  }

  /** Returns the work that runs now. */
  public List<LeaseWork> running() {
    boolean programIsDown = membership.supervisor().isPresent() && !program(SimCommand::isWorking);
    return !process.alive() || checkFails || programIsDown
        ? List.of()
        : membership.work().unfinished().stream()
            .filter(each -> each.lifecycle.phase() == LeaseLifecycle.Phase.ACTIVE)
            .filter(each -> !each.hung && !each.serviceFailed)
            .toList();
  }

  /** Returns whether the work has ended under a lease, which only a failing check shows. */
  public boolean failsCheck() {
    return checkFails && process.alive();
  }

  /** Returns whether any of the member's work hangs. */
  public boolean hangs() {
    return hangs.hasAny() || program(SimCommand::hangs);
  }

  /** Returns whether work hangs that the member has not noticed yet. */
  public boolean hangsUnnoticed() {
    return (process.alive() && hangs.hasUnnoticed())
        || program(each -> each.hangs() && !each.hangsNoticeably());
  }

  private boolean program(Predicate<SimCommand> test) {
    return membership.command().filter(test).isPresent();
  }

  /** Returns for how long the process has run with neither a flaw nor work that hangs. */
  public long soundNanos() {
    return process.alive() && isSound() ? cluster.scheduler().now() - troubledAt : 0;
  }

  private boolean isSound() {
    return flaw().kind() == WorkFlaw.Kind.NONE
        && !hangs.hasAny()
        && !checkFails
        && !program(SimCommand::hangs);
  }

  private WorkFlaw flaw() {
    return enabled ? cluster.failingWork().of(agent) : WorkFlaw.NONE;
  }

  void beforeStop(LeaseLifecycle first) {
    LeaseWork work = membership.work().of(first.epoch());
    if (work != null && flaw().kind() == WorkFlaw.Kind.HANGS_IN_STOP) {
      hang(work);
    }
  }

  private void hang(LeaseWork work) {
    if (membership.supervisor().isPresent()) {
      membership.command().ifPresent(SimCommand::hang);
    } else {
      hangs.begin(work);
    }
  }

  private void sampleLater() {
    cluster.scheduler().after(SAMPLE_NANOS, () -> process.run(this::sample));
  }

  private void sample() {
    if (membership.hasLeft()) {
      return;
    }
    long now = cluster.scheduler().now();
    WorkFlaw flaw = flaw();
    troubledAt = isSound() ? troubledAt : now;
    if (checkFails
        && (flaw.kind() != WorkFlaw.Kind.FAILS_CHECK || membership.work().unfinished().isEmpty())) {
      setCheckFails(false);
    }
    SimCommand run = membership.command().orElse(null);
    if (!Objects.equals(run, sampledRun)) { // A restart in place is a new start.
      sampledRun = run;
      membership.work().unfinished().forEach(each -> each.runningSince = Long.MAX_VALUE);
    }
    for (LeaseWork work : running()) {
      work.runningSince = Math.min(work.runningSince, now);
      if (now - work.runningSince >= flaw.afterNanos() && running().contains(work)) {
        strike(flaw.kind(), work);
      }
    }
    hangs.sample();
    sampleLater();
  }

  private void strike(WorkFlaw.Kind kind, LeaseWork work) {
    List<LeaseWork> before = running();
    switch (kind) {
      case FAILS -> membership.fail();
      case DIES -> {
        agent.crash();
        cluster.scheduler().after(SimScheduler.SECOND, agent::restart);
      }
      case FAILS_CHECK -> setCheckFails(true);
      case HANGS -> before.forEach(this::hang);
      case HANGS_IN_ONE_SLOT -> {
        if (hangs.hasAny()) {
          return;
        }
        hang(work);
      }
      case NONE, HANGS_IN_STOP -> {
        return;
      }
    }
    List<LeaseWork> after = running();
    for (LeaseWork each : before) {
      if (!after.contains(each)) {
        cluster.trace(agent.id(), () -> "work ends (" + kind + ") under " + each.lifecycle);
        cluster.recordCase(CoverageCase.FAILED_LATE);
      }
    }
  }

  private void setCheckFails(boolean fails) {
    checkFails = fails;
    membership.publishReadiness();
  }
}
