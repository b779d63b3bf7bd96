package io.baton.agent.internal.protocol.lock;

import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.OverrunEscalation;
import io.baton.agent.internal.protocol.agenda.Agenda;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the work that the agent has started under locks and runs of one group, and applies the
 * {@link OverrunEscalation} once such a claim is lost. Work is visited only if the validity of its
 * claim has changed, or a step is due.
 */
final class SupervisedClaims {
  private final Map<LockClaim, List<Supervised>> byClaim = new LinkedHashMap<>();
  private final Agenda<Supervised> agenda = new Agenda<>();

  /** Begins to supervise work under a valid claim. Work under the same claim may be nested. */
  void add(SupervisedWork work, long marginNanos, long now) {
    Supervised added = new Supervised(work, marginNanos, now);
    byClaim.computeIfAbsent(work.claim(), first -> new ArrayList<>()).add(added);
    agenda.mark(added);
  }

  void remove(SupervisedWork work) {
    List<Supervised> nested = under(work.claim());
    for (int i = nested.size() - 1; i >= 0; i--) {
      if (nested.get(i).work.equals(work)) {
        agenda.remove(nested.remove(i));
      }
    }
    if (nested.isEmpty()) {
      byClaim.remove(work.claim());
    }
  }

  /** Records that the validity of one claim is changing. */
  void onChanged(LockClaim claim) {
    under(claim).forEach(agenda::mark);
  }

  /** Records that the validity of all claims is changing. */
  void onAllChanged() {
    byClaim.keySet().forEach(this::onChanged);
  }

  private List<Supervised> under(LockClaim claim) {
    return byClaim.getOrDefault(claim, List.of());
  }

  /** Returns whether work is running under a claim, and has not been given up on. */
  boolean covers(LockClaim claim) {
    return !under(claim).isEmpty();
  }

  Set<LockClaim> claims() {
    return byClaim.keySet();
  }

  boolean isEmpty() {
    return byClaim.isEmpty();
  }

  /**
   * Takes the steps that are due.
   *
   * @param givenUp receives each claim whose work has outlasted all steps
   */
  void evaluate(long now, CoreEffects effects, Consumer<LockClaim> givenUp) {
    agenda.markDue(now);
    for (Supervised each : List.copyOf(agenda.marked())) {
      if (each.work.hasReturned().getAsBoolean() || each.escalate(now, effects)) {
        remove(each.work);
        givenUp.accept(each.work.claim());
      }
    }
    agenda.reschedule(Supervised::nextWake);
  }

  long nextWake() {
    return agenda.nextWake();
  }

  private static final class Supervised implements OverrunEscalation.Work {
    private final SupervisedWork work;
    private final long margin;
    private long deadline;
    private boolean interrupted;
    private @Nullable OverrunEscalation escalation;

    Supervised(SupervisedWork work, long margin, long now) {
      this.work = work;
      this.margin = margin;
      this.deadline = now + work.claim().remainingNanos(now);
    }

    /** Returns whether nothing more can be done about the work. */
    boolean escalate(long now, CoreEffects effects) {
      if (escalation == null && now < work.claim().lostAt()) {
        deadline = now + work.claim().remainingNanos(now);
        return false;
      }
      if (escalation == null) {
        // Nothing is gained by waiting for the deadline of a claim that an operator has released.
        escalation = new OverrunEscalation(deadline, now, margin, now + margin / 5 * 2);
      }
      var _ = escalation.run(this, now, effects, work.haltsWhenStuck());
      return escalation.isDone();
    }

    long nextWake() {
      return escalation == null ? work.claim().lostAt() : escalation.nextWake();
    }

    /** A second interrupt could hit the work's cleanup, and would not end work that is stuck. */
    @Override
    public void interrupt(CoreEffects effects) {
      if (!interrupted) {
        interrupted = true;
        effects.interruptWork(work);
      }
    }

    @Override
    public void onStuck(CoreEffects effects) {
      effects.workIsStuck(work);
    }

    @Override
    public void halt(CoreEffects effects) {
      effects.haltFor(work);
    }
  }
}
