package io.baton.run.recipe;

import io.baton.agent.ActiveMember;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.run.MonotonicDeadline;
import io.baton.run.SupervisedCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Starts, probes and demotes the command through its recipe. Any thread may probe. The other
 * methods are for the thread that controls the command.
 */
final class RecipeProcess {
  private static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration FOREIGN_STOP_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The result of a probe.
   *
   * @param instance the number of the command's instance that was probed, or {@link
   *     SupervisedCommand#NOT_RUNNING}
   */
  record Observation(ProbeResult result, long instance) {
    ReplicaStatus status() {
      return result.status();
    }
  }

  /** The service is running, but not under this supervisor, which must leave its data alone. */
  private static final class ForeignServiceException extends IOException {
    private static final long serialVersionUID = 1;

    ForeignServiceException() {
      super("the probe found a service that baton run has not started; stop it");
    }
  }

  private final Recipe recipe;
  private final SupervisedCommand command;
  private final Duration stopGrace;
  private final Consumer<String> log;

  /** Keeps a probe from overlapping another probe, a start, or the beginning of a repair. */
  private final ReentrantLock probeLock = new ReentrantLock(true);

  private volatile boolean repairing;
  private volatile boolean stoppedForeignService;
  private volatile long respondingInstance = SupervisedCommand.NOT_RUNNING;

  RecipeProcess(
      Recipe recipe, SupervisedCommand command, Duration stopGrace, Consumer<String> log) {
    this.recipe = recipe;
    this.stopGrace = stopGrace;
    this.log = log;
    this.command = command;
  }

  /**
   * Probes the service, and does so again if the command has exited meanwhile. A service that
   * another program has started in place of the command is stopped.
   */
  Observation probe() throws IOException, InterruptedException {
    probeLock.lockInterruptibly();
    try {
      long instance = command.runningInstance();
      if (repairing) {
        ReplicaStatus status = ReplicaStatus.unavailable("rewinding or copying the data");
        return new Observation(
            new ProbeResult(ReplicaCondition.of(status), false, false, ""), instance);
      }
      if (instance != SupervisedCommand.NOT_RUNNING) {
        try {
          ProbeResult result = recipe.probe(true);
          if (command.isRunning()) {
            if (isAlive(result)) {
              respondingInstance = instance;
            }
            return new Observation(result, instance);
          }
        } catch (IOException e) {
          if (command.isRunning()) {
            throw e;
          }
        }
      }
      return new Observation(probeStopped(), SupervisedCommand.NOT_RUNNING);
    } finally {
      probeLock.unlock();
    }
  }

  private ProbeResult probeStopped() throws IOException, InterruptedException {
    ProbeResult result = recipe.probe(false);
    // A service that was there before the first start may be an unrelated one, at a mistyped port.
    if (isAlive(result) && command.wasStarted()) {
      log.accept("warning: another program has started the service; stopping it");
      try {
        recipe.demoteForeign(FOREIGN_STOP_TIMEOUT);
        stoppedForeignService = true;
      } catch (IOException e) {
        log.accept(String.valueOf(e.getMessage()));
      }
      result = recipe.probe(false);
    }
    if (isAlive(result)) {
      throw new ForeignServiceException();
    }
    return result;
  }

  private static boolean isAlive(ProbeResult result) {
    return result.busy() || result.status().role() != ServiceRole.STOPPED;
  }

  /**
   * Stops a service that another program has started. Returns whether there has been one since the
   * last start of the command.
   */
  boolean stopForeignService() {
    try {
      if (!command.isRunning()) {
        var _ = probe();
      }
    } catch (IOException e) {
      log.accept(String.valueOf(e.getMessage()));
    } catch (InterruptedException handoverWasForced) {
      Thread.currentThread().interrupt();
    }
    return stoppedForeignService;
  }

  /** Stops the command gracefully, or kills it after the grace period without progress. */
  void stop() throws InterruptedException {
    if (command.isRunning()) {
      command.sendStopSignal();
      try (ProgressTimeout timeout = new ProgressTimeout(() -> recipe.progress(true), stopGrace)) {
        CompletableFuture.anyOf(command.latestExit(), timeout.expiry()).get();
        if (command.isRunning()) {
          log.accept("killing the command, because it has not stopped within --stop-grace");
        }
      } catch (ExecutionException e) {
        throw new IllegalStateException("the guard sent no exit status", e);
      } finally {
        command.kill();
      }
    }
  }

  /** Starts the command as a replica. */
  void start(Recipe.Start reason) throws IOException, InterruptedException {
    probeLock.lockInterruptibly();
    try {
      stoppedForeignService = false;
      command.start(recipe.startProgram(reason));
    } finally {
      probeLock.unlock();
    }
  }

  /** Starts the command unless it is running. Returns false if it has no data to start with. */
  boolean ensureStarted(Recipe.Start reason) throws IOException, InterruptedException {
    if (!command.isRunning()) {
      if (isEmpty()) {
        return false;
      }
      start(reason);
    }
    return true;
  }

  private boolean isEmpty() throws ForeignServiceException, InterruptedException {
    try {
      return probe().result().empty();
    } catch (ForeignServiceException e) {
      throw e;
    } catch (IOException unreadableData) {
      // The command may recover the data. If it keeps failing instead, the data is repaired.
      return false;
    }
  }

  /** Waits until the service has finished starting. Returns false if it exits or takes too long. */
  boolean awaitResponding(Duration timeout) throws InterruptedException {
    if (!command.isRunning(respondingInstance)) {
      var _ =
          awaitStatus(
              status -> status.role() != ServiceRole.STOPPED, MonotonicDeadline.after(timeout));
    }
    return command.isRunning(respondingInstance);
  }

  /**
   * Probes until the status meets the condition, the command exits, or the deadline passes, and
   * returns the last status. A failed probe counts as an unavailable service.
   */
  ReplicaStatus awaitStatus(Predicate<ReplicaStatus> condition, MonotonicDeadline deadline)
      throws InterruptedException {
    return awaitCondition(current -> condition.test(current.status()), deadline).status();
  }

  /** Like {@link #awaitStatus}, with the details of the probe. */
  ReplicaCondition awaitCondition(Predicate<ReplicaCondition> condition, MonotonicDeadline deadline)
      throws InterruptedException {
    ReplicaCondition status =
        ReplicaCondition.of(ReplicaStatus.unavailable("the command is not running"));
    for (int attempt = 1; command.isRunning(); attempt++) {
      try {
        status = probe().result().condition();
      } catch (IOException e) {
        status = ReplicaCondition.of(ReplicaStatus.unavailable(String.valueOf(e.getMessage())));
      }
      if (condition.test(status) || deadline.hasPassed()) {
        break;
      }
      var _ =
          command.awaitExit(
              deadline.atMost(MIN_POLL_INTERVAL.multipliedBy(attempt)).atMost(MAX_POLL_INTERVAL));
    }
    return status;
  }

  /** Lets the recipe rewind or copy the data of the stopped command. No probe runs meanwhile. */
  void repair(ActiveMember primary, boolean reclone) throws IOException, InterruptedException {
    probeLock.lockInterruptibly();
    try {
      repairing = true;
    } finally {
      probeLock.unlock();
    }
    try {
      recipe.followStopped(primary, reclone);
    } finally {
      // The action may have left a daemon behind, such as a temporary server.
      command.kill();
      repairing = false;
    }
  }

  /** Returns once the service is a replica or its command has exited. A failure kills it. */
  void demote(MonotonicDeadline deadline) throws IOException, InterruptedException {
    demoteOrKill(() -> {
      recipe.demote(deadline.remaining());
      return deadline;
    });
  }

  /** Like {@link #demote}, with a limit for the time without progress. */
  void demoteWhileProgressing(Duration limit) throws IOException, InterruptedException {
    demoteOrKill(() -> {
      recipe.demoteWhileProgressing(limit);
      return MonotonicDeadline.after(limit);
    });
  }

  private interface Demotion {
    /** Runs the action, and returns until when its effect may take to show. */
    MonotonicDeadline run() throws IOException, InterruptedException;
  }

  private void demoteOrKill(Demotion demotion) throws IOException, InterruptedException {
    boolean demoted = false;
    try {
      MonotonicDeadline deadline = demotion.run();
      ServiceRole role =
          awaitStatus(status -> status.role() != ServiceRole.STOPPED, deadline).role();
      if (command.isRunning() && role != ServiceRole.REPLICA) {
        throw new IOException("the service neither became a replica nor exited after demote");
      }
      demoted = true;
    } finally {
      if (!demoted) {
        command.kill();
      }
    }
  }
}
