package io.baton.run;

import io.baton.agent.internal.base.FailureText;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the command in its role between two role changes: it waits for the command's exit, restarts
 * it, and gives up if it fails too often.
 *
 * <p>This runs on a background thread. A role change first calls {@link #pause}, so only one thread
 * at a time acts on the command.
 */
public final class CommandKeeper {
  private interface Task {
    void run() throws InterruptedException;
  }

  /** Replaces the active command by a new instance. */
  public interface Restart {
    void run(LeaseEnvironment environment) throws IOException, InterruptedException;
  }

  private final CommandMode mode;
  private final SupervisedCommand command;
  private final MemberStatus status;
  private final CommandMetrics metrics;
  private final RestartPolicy restarts;
  private final CrashWatch crashes;
  private final CountDownLatch started = new CountDownLatch(1);

  /**
   * The end of the backoff period after the member has given up, during which it is not a
   * candidate.
   */
  private MonotonicDeadline retryAt = MonotonicDeadline.after(Duration.ZERO);

  private @Nullable Thread thread;

  /** The lease under which the thread keeps the command active. Null while passive or paused. */
  private @Nullable LeaseEnvironment active;

  private boolean closed;

  public CommandKeeper(
      RunSettings settings,
      CommandMode mode,
      SupervisedCommand command,
      MemberStatus status,
      CommandMetrics metrics) {
    this.mode = mode;
    this.command = command;
    this.status = status;
    this.metrics = metrics;
    crashes = new CrashWatch(status);
    restarts = new RestartPolicy(settings.restarts(), settings.restartWindow().toNanos());
  }

  /** Keeps an active command running. */
  synchronized void keepActive(LeaseEnvironment environment) {
    crashes.activated();
    run(() -> watchActive(environment));
    active = closed ? null : environment;
  }

  /**
   * Restarts the active command on the background thread, so that a role change interrupts the
   * restart. The member gives up its lease if the restart fails.
   *
   * @return completes with the reason for a failure, or with an empty string
   */
  public synchronized CompletableFuture<String> restartActive(Restart restart) {
    LeaseEnvironment environment = active;
    if (environment == null) {
      return CompletableFuture.completedFuture("the member is giving up its lease");
    }
    CompletableFuture<String> result = new CompletableFuture<>();
    run(() -> {
      try {
        restart.run(environment);
        result.complete("");
      } catch (IOException e) {
        status.log("cannot restart the command: " + e.getMessage());
        onRestartFailed("the restart failed: " + e.getMessage());
        result.complete(String.valueOf(e.getMessage()));
        return;
      } finally {
        result.complete("the restart was interrupted");
      }
      watchActive(environment);
    });
    active = environment;
    return result;
  }

  /** Keeps the member ready for a promotion. */
  public void keepPassive() {
    run(this::watchPassive);
    started.countDown();
  }

  /** Waits for the first {@link #keepPassive}, which would undo an earlier {@link #pause}. */
  public void awaitStarted() throws InterruptedException {
    started.await();
  }

  /** Ends the backoff period, because the command works again. The keeper must be paused. */
  public void endBackoff() {
    retryAt = MonotonicDeadline.after(Duration.ZERO);
  }

  private synchronized void run(Task task) {
    pause();
    if (closed) {
      return;
    }
    Thread next =
        new Thread(
            () -> {
              try {
                task.run();
              } catch (InterruptedException paused) {
                // A role change has interrupted this thread, and now controls the command.
              } catch (RuntimeException | Error e) {
                // The member must not keep a lease if its command is no longer monitored.
                giveUpAfter(e);
              }
            },
            "baton-command");
    next.setDaemon(true);
    next.start();
    thread = next;
  }

  /** Interrupts the background thread, and returns when it has exited, even if interrupted. */
  public synchronized void pause() {
    active = null;
    Thread running = thread;
    if (running == null) {
      return;
    }
    running.interrupt();
    boolean interrupted = false;
    while (running.isAlive()) {
      try {
        running.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    thread = null;
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Pauses permanently. */
  public synchronized void close() {
    closed = true;
    pause();
  }

  private void watchActive(LeaseEnvironment environment) throws InterruptedException {
    // A member that gave up may still be promoted if no better candidate exists.
    retryAt = MonotonicDeadline.after(Duration.ZERO);
    status.ready();
    while (true) {
      ProgramExit exit = mode.awaitExit(command, environment);
      if (exit.reason() == ProgramExit.Reason.LEASE_EXPIRED) {
        status.log(exit.describe("the command"));
        status.leaseExpired(exit.describe("the command"));
        return;
      }
      if (isFinished(exit)) {
        return;
      }
      if (!awaitRestart(exit)) {
        crashes.gaveUp(exit.describe("the command"));
        return;
      }
      try {
        mode.activate(environment);
        crashes.restarted();
      } catch (IOException e) {
        status.log("cannot restart the command: " + e.getMessage());
        onRestartFailed(exit.describe("the command") + "; the restart failed: " + e.getMessage());
        return;
      }
    }
  }

  private void watchPassive() throws InterruptedException {
    while (true) {
      TimeUnit.NANOSECONDS.sleep(retryAt.remaining().toNanos());
      try {
        Optional<ProgramExit> exit = mode.standBy();
        if (exit.isPresent() && exit.get().reason() == ProgramExit.Reason.LEASE_EXPIRED) {
          // This is no crash, so it uses up no restart.
          status.log(exit.get().describe("the command") + "; restarting it");
          status.syncing(exit.get().describe("the command"));
          continue;
        }
        if (exit.isEmpty() || isFinished(exit.get())) {
          return;
        }
        status.syncing(exit.get().describe("the command"));
        var _ = awaitRestart(exit.get());
      } catch (IOException e) {
        status.log("cannot start the command: " + e.getMessage());
        giveUp("cannot start the command: " + e.getMessage());
      } catch (RuntimeException | Error e) {
        // No role change would start this thread again on a member that is UNHEALTHY.
        giveUpAfter(e);
      }
    }
  }

  /** Logs the exit, and ends the supervisor if the command has completed its work. */
  private boolean isFinished(ProgramExit exit) {
    status.log(exit.describe("the command"));
    boolean unhealthy = command.wasEndedAsUnhealthy();
    if (unhealthy || !exit.isSuccess() || !mode.canFinish()) {
      metrics.onFailure();
      crashes.failed(exit.describe("the command"), unhealthy || wasKilled(exit));
      return false;
    }
    if (crashes.isStarting()) {
      // A restart would hand the work to the daemon once more.
      status.abort(
          "the command exited with status 0 within --settle-time, and left no process. If it has handed"
              + " its work to a daemon, Baton cannot stop that work: stop it yourself, and make the program"
              + " itself the command. For a short task, use baton once or baton lock");
    } else {
      status.finished();
    }
    return true;
  }

  private static boolean wasKilled(ProgramExit exit) {
    return exit.wasKilledByBaton()
        || exit.status().isCausedBy(Signal.KILL)
        || exit.status().isCausedBy(Signal.TERM);
  }

  /** Waits until the command may be restarted, or gives up and returns false. */
  private boolean awaitRestart(ProgramExit exit) throws InterruptedException {
    if (command.wasEndedAsUnhealthy() && !status.isOnTrial()) {
      // The delay has passed before the stop, and no other member has taken over meanwhile.
      return true;
    }
    OptionalLong delayNanos = restarts.nextDelayNanos(System.nanoTime());
    if (delayNanos.isEmpty() || status.isOnTrial()) {
      giveUp(exit.describe("the command"));
      return false;
    }
    long delaySeconds = TimeUnit.NANOSECONDS.toSeconds(delayNanos.getAsLong());
    status.log("restarting the command" + (delaySeconds == 0 ? "" : " in " + delaySeconds + " s"));
    TimeUnit.NANOSECONDS.sleep(delayNanos.getAsLong());
    return true;
  }

  private void onRestartFailed(String reason) {
    if (command.hasLeaseExpired()) {
      status.leaseExpired(reason);
    } else {
      giveUp(reason);
    }
  }

  private void giveUpAfter(Throwable unexpected) {
    status.log("cannot supervise the command: " + unexpected);
    giveUp("cannot supervise the command: " + FailureText.of(unexpected));
  }

  private void giveUp(String reason) {
    Duration absence = Duration.ofNanos(restarts.backoffNanos(System.nanoTime()));
    retryAt = MonotonicDeadline.after(absence);
    metrics.handovers.incrementAndGet();
    status.failed(reason, absence);
  }
}
