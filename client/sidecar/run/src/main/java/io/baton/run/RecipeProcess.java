package io.baton.run;

import io.baton.agent.ActiveMember;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.run.recipe.ProbeResult;
import io.baton.run.recipe.Recipe;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * Starts, probes and demotes the command through its recipe. Any thread may probe. The other
 * methods are for the thread that controls the command; see {@link CommandKeeper}.
 */
final class RecipeProcess {
  private static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(250);

  /**
   * The result of a probe.
   *
   * @param instance the number of the command's instance that was probed, or {@link
   *     SupervisedCommand#NOT_RUNNING}
   */
  record Observation(ReplicaStatus status, boolean empty, long instance) {}

  /** The service is running, but not under this supervisor, which must leave its data alone. */
  private static final class ForeignServiceException extends IOException {
    private static final long serialVersionUID = 1;

    ForeignServiceException() {
      super("the probe found a service that baton run has not started; stop it");
    }
  }

  private final Recipe recipe;
  private final SupervisedCommand command;

  /** Keeps a probe from overlapping another probe, a start, or the beginning of a repair. */
  private final ReentrantLock probeLock = new ReentrantLock(true);

  private volatile boolean repairing;
  private volatile long respondingInstance = SupervisedCommand.NOT_RUNNING;

  RecipeProcess(Recipe recipe, SupervisedCommand command) {
    this.recipe = recipe;
    this.command = command;
  }

  /** Probes the service, and does so again if the command has exited meanwhile. */
  Observation probe() throws IOException, InterruptedException {
    probeLock.lockInterruptibly();
    try {
      long instance = command.runningInstance();
      if (repairing) {
        return new Observation(
            ReplicaStatus.unavailable("rewinding or copying the data"), false, instance);
      }
      if (instance != SupervisedCommand.NOT_RUNNING) {
        try {
          ReplicaStatus status = recipe.probe(true).status();
          if (command.isRunning()) {
            if (status.role() != ServiceRole.STOPPED) {
              respondingInstance = instance;
            }
            return new Observation(status, false, instance);
          }
        } catch (IOException e) {
          if (command.isRunning()) {
            throw e;
          }
        }
      }
      ProbeResult result = recipe.probe(false);
      if (result.status().role() != ServiceRole.STOPPED) {
        throw new ForeignServiceException();
      }
      return new Observation(result.status(), result.empty(), SupervisedCommand.NOT_RUNNING);
    } finally {
      probeLock.unlock();
    }
  }

  /** Starts the command as a replica. */
  void start() throws IOException, InterruptedException {
    probeLock.lockInterruptibly();
    try {
      command.start(recipe.startProgram());
    } finally {
      probeLock.unlock();
    }
  }

  /** Starts the command unless it is running. Returns false if it has no data to start with. */
  boolean ensureStarted() throws IOException, InterruptedException {
    if (!command.isRunning()) {
      if (isEmpty()) {
        return false;
      }
      start();
    }
    return true;
  }

  private boolean isEmpty() throws ForeignServiceException, InterruptedException {
    try {
      return probe().empty();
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
      var unused =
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
    ReplicaStatus status = ReplicaStatus.unavailable("the command is not running");
    for (int attempt = 1; command.isRunning(); attempt++) {
      try {
        status = probe().status();
      } catch (IOException e) {
        status = ReplicaStatus.unavailable(String.valueOf(e.getMessage()));
      }
      if (condition.test(status) || deadline.hasPassed()) {
        break;
      }
      var unused =
          command.awaitExit(
              deadline.atMost(MIN_POLL_INTERVAL.multipliedBy(attempt)).atMost(MAX_POLL_INTERVAL));
    }
    return status;
  }

  /** Lets the recipe rewind or copy the data of the stopped command. No probe runs meanwhile. */
  void repair(ActiveMember primary) throws IOException, InterruptedException {
    probeLock.lockInterruptibly();
    try {
      repairing = true;
    } finally {
      probeLock.unlock();
    }
    try {
      recipe.followStopped(primary);
    } finally {
      // The action may have left a daemon behind, such as a temporary server.
      command.kill();
      repairing = false;
    }
  }

  /** Returns once the service is a replica or its command has exited. A failure kills it. */
  void demote(MonotonicDeadline deadline) throws IOException, InterruptedException {
    boolean demoted = false;
    try {
      recipe.demote(deadline.remaining());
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
