package io.baton.agent.internal.stuck;

import io.baton.agent.internal.stuck.Finding.Reason;
import io.baton.agent.internal.stuck.WatchedWork.Kind;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides from successive samples whether one piece of work hangs. A finding keeps its first
 * evidence, so a thread's stack is taken once, and the cluster gets one report. Used by the
 * watcher's thread.
 */
final class WorkJudge {
  /** After this many samples with signs of both, a task and other threads are independent. */
  private static final int JOINT_SIGNS = 3;

  private final WatchedWork work;
  private final Silence silence;
  private int jointSigns;
  private boolean checksItself;
  private long nextFramesAtSeconds = 1;

  /** The threads that the work waited for at the previous sample, if they formed a cycle. */
  private List<Long> suspects = List.of();

  private @Nullable WaitCycle cycle;
  private volatile @Nullable Finding finding;
  private volatile String lastFrames = "";

  WorkJudge(WatchedWork work, long nowNanos) {
    this.work = work;
    this.silence = new Silence(nowNanos);
  }

  boolean hasFinding() {
    return finding != null;
  }

  String lastFrames() {
    return lastFrames;
  }

  /**
   * Takes a sample, and returns the current finding, or null if there is none.
   *
   * @param helperSign whether another thread has reported progress for the whole group
   */
  @Nullable Finding sample(
      Thread thread, long nowNanos, Duration maxSilence, boolean helperSign, Inspection threads) {
    boolean ownSign = work.takeSign();
    checksItself |= ownSign || work.kind() == Kind.CALL;
    boolean helped = isHelped(thread, helperSign);
    jointSigns = Math.min(JOINT_SIGNS, jointSigns + (ownSign && helped ? 1 : 0));
    Silence.State state = silence.sample(nowNanos, ownSign || helped, maxSilence);
    followWaits(ownSign ? List.of() : threads.suspects(thread), threads);
    Reason reason = reason(state);
    Finding before = finding;
    if (reason == null) {
      finding = null;
    } else if (before == null || before.reason() != reason) {
      finding = describe(reason, thread, threads);
    }
    if (work.kind() == Kind.CALLBACK && silence.seconds() >= nextFramesAtSeconds) {
      nextFramesAtSeconds = 2 * silence.seconds();
      lastFrames = threads.stackOf(thread).map(ThreadStack::firstFrames).orElse(lastFrames);
    }
    return finding;
  }

  /**
   * A task may hand its work to other threads. Those that have also checked the lease while the
   * task did may be unrelated, such as the threads of requests, so they count only while it waits
   * for another thread.
   */
  private boolean isHelped(Thread thread, boolean helperSign) {
    WatchedLease lease = work.lease();
    return work.kind() == Kind.TASK
        && lease != null
        && (lease.takeHelperSign() || helperSign)
        && (jointSigns < JOINT_SIGNS || thread.getState() == Thread.State.WAITING);
  }

  /** The JVM is stopped for a consistent look only once two samples agree. */
  private void followWaits(List<Long> current, Inspection threads) {
    if (current.isEmpty() || !current.equals(suspects)) {
      cycle = null;
    } else if (cycle == null) {
      cycle = threads.confirm(current).orElse(null);
    }
    suspects = current;
  }

  private @Nullable Reason reason(Silence.State state) {
    WatchedLease lease = work.lease();
    if (cycle != null && cycle.permanent()) {
      return isWorkItself() ? Reason.DEADLOCK : Reason.OTHER_DEADLOCK;
    } else if (lease == null || work.kind() == Kind.HELPER) {
      return null;
    } else if (state == Silence.State.EXCEEDED) {
      return Reason.SILENCE_EXCEEDED;
    } else if (lease.isOverdue()) {
      return Reason.NOT_STOPPED;
    } else if (cycle != null) {
      return Reason.WAIT_CYCLE;
    }
    return state == Silence.State.UNUSUAL ? Reason.UNUSUAL_SILENCE : null;
  }

  /** A thread that has merely checked the lease is the work only if nothing else does that. */
  private boolean isWorkItself() {
    WatchedLease lease = work.lease();
    Finding before = finding;
    if (lease == null || work.kind() != Kind.HELPER) {
      return lease != null;
    }
    return (lease.hasEnded() && before != null)
        ? before.isFailure()
        : !work.group().worksUnder(lease);
  }

  /** Returns whether the work gives its usual signs, or is in a step that waits for no thread. */
  boolean goesOn(Thread thread) {
    Thread.State state = thread.getState();
    boolean waits = state == Thread.State.WAITING || state == Thread.State.BLOCKED;
    return !silence.isLongerThanUsual() || (checksItself && !waits);
  }

  private Finding describe(Reason reason, Thread thread, Inspection threads) {
    List<ThreadStack> stacks =
        cycle == null ? threads.stackOf(thread).stream().toList() : cycle.stacks();
    StringBuilder evidence =
        new StringBuilder(
            switch (reason) {
              case DEADLOCK, OTHER_DEADLOCK ->
                  work.lease() == null ? "a lock or job is deadlocked" : "deadlock";
              case SILENCE_EXCEEDED, UNUSUAL_SILENCE ->
                  "no progress for " + silence.seconds() + " s";
              case NOT_STOPPED -> "still running after the end of its lease";
              case WAIT_CYCLE -> "threads wait for each other";
            });
    if (!stacks.isEmpty()) {
      evidence.append(" at ").append(stacks.get(0).firstFrames());
    }
    if (stacks.size() > 1) {
      evidence.append("; the lock's owner is at ").append(stacks.get(1).firstFrames());
    }
    OptionalLong workedAt =
        work.kind() == Kind.HELPER
            ? OptionalLong.empty()
            : OptionalLong.of(silence.signAfterNanos().orElse(work.createdAtNanos()));
    return new Finding(reason, work.kind(), work.lease(), evidence.toString(), stacks, workedAt);
  }
}
