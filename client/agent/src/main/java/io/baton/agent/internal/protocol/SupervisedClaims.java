package io.baton.agent.internal.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the work that the agent has started under locks and runs of one group, and applies the
 * {@link OverrunEscalation} once such a claim is lost.
 */
final class SupervisedClaims {
  private final List<Supervised> all = new ArrayList<>();

  /** Begins to supervise work under a valid claim. Work under the same claim may be nested. */
  void add(SupervisedWork work, long marginNanos, long now) {
    all.add(new Supervised(work, marginNanos, now));
  }

  void remove(SupervisedWork work) {
    all.removeIf(each -> each.work.equals(work));
  }

  /** Returns whether work is running under a claim, and has not been given up on. */
  boolean covers(LockClaim claim) {
    return all.stream().anyMatch(each -> each.work.claim().equals(claim));
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  /**
   * Takes the steps that are due.
   *
   * @param givenUp receives each claim whose work has outlasted all steps
   */
  void evaluate(long now, CoreEffects effects, Consumer<LockClaim> givenUp) {
    for (int i = all.size() - 1; i >= 0; i--) {
      if (all.get(i).escalate(now, effects)) {
        givenUp.accept(all.remove(i).work.claim());
      }
    }
  }

  long nextWake() {
    long wake = NanoTimes.NEVER;
    for (int i = 0; i < all.size(); i++) {
      wake = Math.min(wake, all.get(i).nextWake());
    }
    return wake;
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
      boolean unused = escalation.run(this, now, effects, work.haltsWhenStuck());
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
