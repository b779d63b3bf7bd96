package io.baton.run;

import io.baton.health.MemberWarning;
import io.baton.health.problem.CrashLoopRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Reports a command that keeps failing. The coordinators cannot see that by themselves, because the
 * member keeps its lease while it restarts the command, and is ready again after a backoff.
 * Thread-safe.
 */
public final class CrashWatch {

  /** How long a failed start keeps planned moves away, as it does on the coordinators. */
  private static final Duration BROKEN_TIME = Duration.ofMinutes(10);

  private final MemberStatus status;
  private final Executor afterBrokenTime;
  private long activations;
  private List<Long> failedAtMillis = List.of();
  private long startedAtMillis;

  /** Whether the command has got going since the member became active. */
  private boolean hasRun = true;

  public CrashWatch(MemberStatus status) {
    this(status, CompletableFuture.delayedExecutor(BROKEN_TIME.toSeconds(), TimeUnit.SECONDS));
  }

  CrashWatch(MemberStatus status, Executor afterBrokenTime) {
    this.status = status;
    this.afterBrokenTime = afterBrokenTime;
  }

  /** Notes that the member has become active, and has started the command. */
  public synchronized void activated() {
    activations++;
    hasRun = false;
    restarted();
    status.clearWarning(MemberWarning.COMMAND_BROKEN);
  }

  public synchronized void restarted() {
    startedAtMillis = nowMillis();
  }

  /** Returns whether the latest start is more recent than the settle time. */
  synchronized boolean isStarting() {
    return nowMillis() - startedAtMillis < status.settleTime().toMillis();
  }

  /**
   * Notes a failure.
   *
   * @param killed whether someone else ended the command, which says nothing about its start
   */
  public synchronized void failed(String description, boolean killed) {
    long now = nowMillis();
    hasRun |= killed || !isStarting();
    failedAtMillis = new ArrayList<>(CrashLoopRule.recent(failedAtMillis, now));
    failedAtMillis.add(now);
    long remainingMillis = CrashLoopRule.remainingMillis(failedAtMillis, now);
    if (remainingMillis > 0) {
      status.warn(
          MemberWarning.COMMAND_CRASHING, "more than three failures in a row: " + description);
      CompletableFuture.delayedExecutor(remainingMillis, TimeUnit.MILLISECONDS)
          .execute(this::endIfQuiet);
    }
  }

  /** Notes that the active member gives up its lease because of the failures. */
  public synchronized void gaveUp(String description) {
    if (!hasRun) {
      status.warn(
          MemberWarning.COMMAND_BROKEN, "the command failed at every start: " + description);
      long failedActivation = activations;
      afterBrokenTime.execute(() -> forget(failedActivation));
    }
  }

  private synchronized void forget(long failedActivation) {
    if (activations == failedActivation) {
      status.clearWarning(MemberWarning.COMMAND_BROKEN);
    }
  }

  private synchronized void endIfQuiet() {
    if (CrashLoopRule.remainingMillis(failedAtMillis, nowMillis()) == 0) {
      status.clearWarning(MemberWarning.COMMAND_CRASHING);
    }
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
