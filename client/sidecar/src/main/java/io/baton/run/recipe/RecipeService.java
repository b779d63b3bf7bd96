package io.baton.run.recipe;

import io.baton.agent.ActiveMember;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.agent.replication.ReplicaOperations.Kind;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicatedService;
import io.baton.agent.replication.StorageStallException;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMetrics;
import io.baton.run.MonotonicDeadline;
import io.baton.run.OwnFailures;
import io.baton.run.SupervisedCommand;
import io.baton.run.core.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/**
 * Presents a command and its recipe to the agent as a replicated service. Calls that may stop the
 * command suspend the supervisor meanwhile.
 */
public final class RecipeService implements ReplicatedService, ReplicaOperations {
  private static final Duration UNEXPECTED_PRIMARY_TIMEOUT = Duration.ofSeconds(2);

  private final Recipe recipe;
  private final AgentStatus status;
  private final SupervisedCommand command;
  private final RecipeProcess process;
  private final RecipeMode mode;
  private final RecipeFollower follower;
  private final Duration startTimeout;
  private volatile Set<String> lastSynchronous = Set.of();
  private volatile boolean probeFailed;

  RecipeService(
      RecipeMode mode,
      Recipe recipe,
      RecipeProcess process,
      Duration startTimeout,
      SupervisedCommand command,
      AgentStatus status,
      CommandMetrics metrics) {
    this.mode = mode;
    this.recipe = recipe;
    this.process = process;
    this.startTimeout = startTimeout;
    this.command = command;
    this.status = status;
    follower = new RecipeFollower(recipe, process, command, status, metrics);
  }

  @Override
  public ReplicaStatus probe() throws IOException, InterruptedException {
    return probeCondition().status();
  }

  @Override
  public ReplicaCondition probeCondition() throws IOException, InterruptedException {
    mode.awaitStarted();
    try {
      ReplicaCondition current = mode.probe();
      probeFailed = false;
      String repairs = mode.isLeased() ? "" : follower.warning();
      String separator = repairs.isEmpty() || current.warning().isEmpty() ? "" : "; ";
      return current.withWarning(repairs + separator + current.warning());
    } catch (IOException e) {
      // The agent reports a failure that lasts as its problem.
      if (!probeFailed) {
        status.log(String.valueOf(e.getMessage()));
      }
      probeFailed = true;
      throw e instanceof StorageStallException ? e : OwnFailures.reportable(e);
    }
  }

  @Override
  public void follow(ActiveMember primary) throws IOException, InterruptedException {
    whileSuspended(() -> follower.follow(primary, false));
  }

  @Override
  public ReplicaOperations replicaOperations() {
    return this;
  }

  @Override
  public Set<Kind> supported() {
    return recipe.operations();
  }

  @Override
  public void detach() throws IOException, InterruptedException {
    // A stopped service receives nothing, and follows nobody when it starts.
    if (command.isRunning()) {
      reporting(() -> recipe.detach(command.latestExit()));
    }
  }

  @Override
  public void reclone(ActiveMember primary) throws IOException, InterruptedException {
    whileSuspended(() -> follower.follow(primary, true));
  }

  @Override
  public void restart() throws IOException, InterruptedException {
    status.log("restarting the command at an operator's request");
    if (mode.isLeased()) {
      status.request(Event.Restart::new);
    } else {
      whileSuspended(this::restartReplica);
    }
  }

  private void restartReplica() throws IOException, InterruptedException {
    process.stop();
    if (!process.ensureStarted(Recipe.Start.RESTART_REPLICA)) {
      throw new IOException("the service has no data to start with");
    }
    // A service that is still starting after that may need follow to finish.
    if (!process.awaitResponding(startTimeout) && !command.isRunning()) {
      throw new IOException(command.awaitExit().describe("the command"));
    }
  }

  @Override
  public void demoteUnexpectedPrimary() throws IOException, InterruptedException {
    status.log("warning: the service is a primary, but this member holds no lease; demoting it");
    whileSuspended(() -> {
      try {
        process.demote(MonotonicDeadline.after(UNEXPECTED_PRIMARY_TIMEOUT));
      } catch (IOException e) {
        status.log("the command was killed: " + e.getMessage());
      }
    });
  }

  @Override
  public void setStandbys(Set<String> standbys, Set<String> synchronous)
      throws IOException, InterruptedException {
    reporting(() -> mode.setStandbys(standbys, synchronous));
    if (!synchronous.equals(lastSynchronous)) {
      lastSynchronous = Set.copyOf(synchronous);
      String names = String.join(", ", new TreeSet<>(synchronous));
      status.log("synchronous standbys: " + (names.isEmpty() ? "none" : names));
    }
  }

  @Override
  public String progress() throws IOException, InterruptedException {
    return recipe.progress(command.isRunning());
  }

  @Override
  public void prepareStop() throws IOException, InterruptedException {
    if (command.isRunning()) {
      reporting(() -> recipe.prepare(command.latestExit()));
    }
  }

  /** Like {@link #prepareStop}, with a limit for the time without progress. Logs a failure. */
  void prepareShutdown(Duration limit) {
    try {
      if (command.isRunning()) {
        status.log("preparing to stop; the service remains the primary meanwhile");
        recipe.prepareWhileProgressing(limit, command.latestExit());
      }
    } catch (IOException e) {
      status.log("cannot prepare the stop: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private interface Call {
    void run() throws IOException, InterruptedException;
  }

  private void whileSuspended(Call call) throws IOException, InterruptedException {
    mode.awaitStarted();
    try {
      status.request(Event.Suspend::new);
      reporting(call);
    } finally {
      status.resume();
    }
  }

  private static void reporting(Call call) throws IOException, InterruptedException {
    try {
      call.run();
    } catch (IOException e) {
      throw OwnFailures.reportable(e);
    }
  }

  @Override
  public void setProbeTrigger(Runnable trigger) {
    mode.setProbeTrigger(trigger);
  }

  @Override
  public Duration recoveryTimeout() {
    return startTimeout;
  }

  @Override
  public boolean supportsSynchronousReplication() {
    return recipe.supportsSynchronousReplication();
  }
}
