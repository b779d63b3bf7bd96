package io.baton.simulation.node;

import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The work of one membership that hangs, and the agent's verdict on it. Such work does nothing,
 * ignores interrupts and holds up its stop, until it wakes up or an orchestrator restarts the
 * process. The verdict is a model of the agent's {@code HangReporter}, which needs real threads.
 */
final class SimHangs {
  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final SimMembership membership;
  private final List<Hang> hangs = new ArrayList<>();
  private boolean fatal;
  private String detail = "";

  /** One hang, with the true times at which it is noticed and at which it ends. */
  private record Hang(LeaseWork work, long noticedAt, long endsAt, boolean wakes) {}

  SimHangs(SimulatedCluster cluster, SimMembership membership) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.membership = membership;
  }

  void begin(LeaseWork work) {
    work.hung = true;
    work.taskRunning = true;
    long noticedAt = now() + random.nextInt(500, 8_000) * SimScheduler.MILLI;
    long endsAt =
        random.nextInt(3) == 0
            ? Long.MAX_VALUE
            : noticedAt + random.nextInt(-500, 60_000) * SimScheduler.MILLI;
    hangs.add(new Hang(work, noticedAt, endsAt, random.nextBoolean()));
  }

  boolean hasAny() {
    return !hangs.isEmpty();
  }

  boolean hasUnnoticed() {
    return !fatal && hangs.stream().anyMatch(each -> !each.work.isolated);
  }

  /** Returns whether the member as a whole has failed. */
  boolean isFatal() {
    return fatal;
  }

  /** Returns the text of the verdict, or an empty string if there is none. */
  String detail() {
    return detail;
  }

  /** Returns why a new lease for the slot cannot start, or null if earlier work does not hang. */
  @Nullable String obstacleTo(int slot) {
    boolean hung = hangs.stream().anyMatch(h -> h.work.isolated && h.work.lifecycle.slot() == slot);
    return fatal || hung ? detail : null;
  }

  void sample() {
    boolean repaired = cluster.failingWork().isOver();
    for (Hang each : List.copyOf(hangs)) {
      if (repaired || (now() >= each.endsAt && each.wakes)) {
        wake(each);
      } else if (now() >= each.endsAt && fatal) {
        membership.agent().crash();
        cluster.scheduler().after(SimScheduler.SECOND, membership.agent()::restart);
        return;
      }
    }
    judge(hangs.stream().filter(each -> now() >= each.noticedAt).toList());
  }

  /** The work goes on with the write that follows its last check of the lease. */
  private void wake(Hang hang) {
    hangs.remove(hang);
    cluster.trace(membership.agent().id(), () -> "work wakes up under " + hang.work.lifecycle);
    membership.service().writeAfterHang(hang.work.lifecycle);
    membership.work().wake(hang.work);
  }

  private void judge(List<Hang> noticed) {
    boolean othersWork =
        membership.work().unfinished().stream()
            .filter(work -> !work.lifecycle.hasEnded())
            .anyMatch(work -> noticed.stream().noneMatch(each -> each.work == work));
    Hang blocking = null;
    List<LeaseWork> newlyIsolated = new ArrayList<>();
    for (Hang each : noticed) {
      LeaseWork work = each.work;
      if (!work.isolated && othersWork && !work.lifecycle.hasEnded()) {
        work.isolated = true;
        newlyIsolated.add(work);
      } else if (!work.isolated && blocking == null) {
        blocking = each;
      }
    }
    String next = blocking != null ? "the work hangs" : noticed.isEmpty() ? "" : "one slot hangs";
    boolean changed = !next.equals(detail);
    cluster.recordCase(CoverageCase.MEMBER_HUNG, blocking != null && !fatal);
    fatal = blocking != null;
    detail = next;
    for (LeaseWork work : newlyIsolated) {
      cluster.recordCase(CoverageCase.SLOT_HUNG);
      membership.failSlot(work, detail);
    }
    if (changed) {
      membership.publishReadiness();
    }
  }

  private long now() {
    return cluster.scheduler().now();
  }
}
