package io.baton.run.recipe;

import io.baton.agent.ForcedStopException;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.agent.replication.ReplicatedService;
import io.baton.agent.replication.StorageStallException;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMetrics;
import io.baton.run.CommandWorkload;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.OwnFailures;
import io.baton.run.RunSettings;
import io.baton.run.SupervisedCommand;
import io.baton.run.WatchedProgram;
import io.baton.run.core.Outcome;
import io.baton.run.guard.GuardClient;
import io.baton.run.os.DiskWaits;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a replicated service in both roles. The command always starts as a replica. An instance of
 * it is promoted only if it has the data that the agent last saw.
 *
 * <p>The agent calls {@link #probe} and {@link #setStandbys} even while the supervisor restarts a
 * primary that has crashed.
 *
 * <p>A crashed primary restarts in place if its data is intact, because an asynchronous failover
 * would lose commits that are still on its disk.
 */
public final class RecipeMode extends CommandWorkload {
  private static final Duration EMPTY_RECHECK = Duration.ofSeconds(5);

  /**
   * After this many consecutive probes without a response from the service, a graceful demotion
   * would only delay the failover.
   */
  private static final int PROBES_UNTIL_UNRESPONSIVE = 3;

  /** A probe that fails faster than this has had a response, such as a refusal. */
  private static final Duration PROMPT_FAILURE = Duration.ofMillis(900);

  private final Recipe recipe;
  private final RecipeProcess process;
  private final RecipeService service;
  private final Duration startTimeout;

  /** Keeps the standbys from changing between their application and the promotion. */
  private final ReentrantLock promotionLock = new ReentrantLock();

  private final AtomicInteger failedProbes = new AtomicInteger();
  private volatile Runnable probeTrigger = () -> {};
  private volatile boolean leased;
  private volatile long promotedInstance = SupervisedCommand.NOT_RUNNING;

  /** The latest observation with a position that the agent was given. */
  private volatile RecipeProcess.@Nullable Observation reported;

  /** Delays the restart after a demotion until the agent has read the final offset. */
  private volatile CountDownLatch finalProbe = new CountDownLatch(0);

  /** Released by the first {@link #standBy}, which would undo an earlier suspension. */
  private final CountDownLatch started = new CountDownLatch(1);

  private RecipeMode(
      RunSettings settings,
      Recipe recipe,
      Duration startTimeout,
      GuardClient guard,
      AgentStatus status,
      CommandMetrics metrics) {
    super(settings, new SupervisedCommand(settings, guard, metrics), guard, status);
    this.recipe = recipe;
    this.startTimeout = startTimeout;
    process = new RecipeProcess(recipe, command, settings.stop().graceOrDefault(), status::log);
    service = new RecipeService(this, recipe, process, startTimeout, command, status, metrics);
  }

  /** Checks the recipe, and throws an {@link IOException} if that fails. */
  public static RecipeMode check(
      RunSettings settings,
      RunSettings.Replicated replicated,
      GuardClient guard,
      AgentStatus status,
      CommandMetrics metrics)
      throws IOException, InterruptedException {
    Map<String, String> variables = LeaseEnvironment.passive(settings).variables();
    Recipe recipe =
        Recipe.check(
            guard, replicated.recipe(), settings.command(), replicated.address(), variables);
    RunSettings chosen =
        replicated.useRecipeStopSignal() ? settings.withStopSignal(recipe.stopSignal()) : settings;
    return new RecipeMode(chosen, recipe, replicated.startTimeout(), guard, status, metrics);
  }

  @Override
  public Optional<ReplicatedService> replicatedService() {
    return Optional.of(service);
  }

  @Override
  public Optional<WatchedProgram> program() {
    return Optional.empty();
  }

  void awaitStarted() throws InterruptedException {
    started.await();
  }

  /** Probes the service for the agent, which must not see a restarting primary as a replica. */
  ReplicaCondition probe() throws IOException, InterruptedException {
    ReplicaCondition restarting =
        ReplicaCondition.of(ReplicaStatus.unavailable("restarting after a crash"));
    long promoted = promotedInstance;
    if (leased && !command.isRunning(promoted)) {
      return restarting;
    }
    CountDownLatch awaited = finalProbe;
    RecipeProcess.Observation observation;
    MonotonicDeadline prompt = MonotonicDeadline.after(PROMPT_FAILURE);
    try {
      observation = process.probe();
      if (leased && observation.instance() != promoted) {
        return restarting;
      }
    } catch (IOException e) {
      failedProbes.updateAndGet(failed -> prompt.hasPassed() ? failed + 1 : 0);
      throw leased && DiskWaits.existInThisTree()
          ? new StorageStallException(
              e.getMessage() + ", while the disk does not respond", OwnFailures.reportable(e))
          : e;
    }
    awaited.countDown();
    String obstacle = leased ? "" : observation.result().obstacle();
    status.warn("recipe-obstacle", Source.STANDBY, Kind.FAILING, obstacle);
    if (observation.result().busy()) {
      failedProbes.set(0);
      return describeBusy(observation);
    }
    boolean responding = observation.status().role() != ServiceRole.STOPPED;
    failedProbes.updateAndGet(failed -> responding ? 0 : failed + 1);
    if (!observation.status().dataId().isEmpty()) {
      reported = observation;
    }
    return observation.result().condition();
  }

  /**
   * A busy primary keeps its lease, because its clients would overload a successor too. Its last
   * offset is a lower bound, and it confirms no standby. A busy replica has no position.
   */
  private ReplicaCondition describeBusy(RecipeProcess.Observation busy) {
    RecipeProcess.Observation last = reported;
    String detail = busy.status().detail();
    ReplicaStatus known =
        leased && last != null && busy.instance() == promotedInstance
            ? ReplicaStatus.primary(last.status().dataId(), last.status().offset(), Map.of())
            : busy.status();
    return ReplicaCondition.of(known)
        .withStandbysUnknown()
        .withWarning(
            "the service refuses Baton's probes" + (detail.isEmpty() ? "" : ": " + detail));
  }

  /** Applies the standbys. During a restart, that is left to the promotion that completes it. */
  void setStandbys(Set<String> standbys, Set<String> synchronous)
      throws IOException, InterruptedException {
    promotionLock.lockInterruptibly();
    try {
      recipe.rememberStandbys(standbys, synchronous);
      if (leased ? command.isRunning(promotedInstance) : command.isRunning()) {
        recipe.applyStandbys(command.latestExit());
      }
    } finally {
      promotionLock.unlock();
    }
  }

  @Override
  public void activate() throws IOException, InterruptedException {
    activate(Recipe.Start.NORMAL);
  }

  /** Stops the primary in an orderly way, starts it, and promotes it under the same lease. */
  @Override
  public void restart() throws IOException, InterruptedException {
    promotedInstance = SupervisedCommand.NOT_RUNNING;
    if (command.isRunning()) {
      command.linger(MonotonicDeadline.NONE);
      process.demoteWhileProgressing(lease().demoteDeadline());
      process.stop();
    }
    activate(Recipe.Start.RESTART_PRIMARY);
  }

  private void activate(Recipe.Start reason) throws IOException, InterruptedException {
    leased = true;
    RecipeProcess.Observation before = reported;
    if (before == null) {
      throw new IOException("the service has not reported a position");
    }
    boolean restart = !command.isRunning(before.instance());
    if (restart) {
      restartWithSameData(before.result().condition(), reason);
    }
    promotionLock.lockInterruptibly();
    try {
      if (restart) {
        recipe.applyStandbys(command.latestExit());
      }
      // The agent enforces the promote deadline, but not for a restart.
      Duration timeout = restart ? startTimeout : MonotonicDeadline.NONE.remaining();
      recipe.promote(lease().epoch(), timeout, command.latestExit());
      failedProbes.set(0);
      promotedInstance = command.runningInstance();
    } catch (IOException | InterruptedException e) {
      // The promotion might still take effect later.
      command.kill();
      throw e;
    } finally {
      promotionLock.unlock();
    }
    status.log("promoted the service to primary");
    // Routers hold new connections from a crash until the promotion that follows it.
    probeTrigger.run();
    var _ = command.latestExit().thenRun(probeTrigger);
  }

  void setProbeTrigger(Runnable trigger) {
    probeTrigger = trigger;
  }

  private void restartWithSameData(ReplicaCondition reported, Recipe.Start reason)
      throws IOException, InterruptedException {
    ReplicaStatus before = reported.status();
    MonotonicDeadline deadline = MonotonicDeadline.after(startTimeout);
    ReplicaStatus after;
    do {
      if (!process.ensureStarted(reason)) {
        throw new IOException("the service has lost its data");
      }
      after =
          process
              .awaitCondition(
                  current ->
                      current.status().ready()
                          || hasOtherData(before, current.status())
                          || isUnpromotable(current),
                  deadline)
              .status();
      // The command fails if another program has started the service a moment earlier.
    } while (!command.isRunning() && !deadline.hasPassed() && process.stopForeignService());
    if (!command.isRunning()) {
      throw new IOException(command.awaitExit().describe("the command"));
    }
    if (after.role() == ServiceRole.PRIMARY) {
      command.kill();
      throw new IOException("the recipe started the service as a primary instead of a replica");
    }
    if (hasOtherData(before, after)) {
      throw new IOException("the service may have lost writes: its data ID has changed");
    }
    if (!after.ready()) {
      throw notReadyInTime(after);
    }
    // The end of a crashed primary's log may be an incomplete record, which a restart drops.
    long durable =
        before.role() == ServiceRole.PRIMARY
            ? reported.applied().orElse(before.offset())
            : before.offset();
    if (after.offset() < durable) {
      throw new IOException(
          "the service has lost writes: its offset went back from "
              + durable
              + " to "
              + after.offset());
    }
  }

  /** Returns whether a replica has finished its recovery, and says why it cannot be promoted. */
  private static boolean isUnpromotable(ReplicaCondition replica) {
    return !replica.status().dataId().isEmpty() && !replica.replayProblem().isEmpty();
  }

  private static boolean hasOtherData(ReplicaStatus before, ReplicaStatus after) {
    return !after.dataId().isEmpty() && !after.dataId().equals(before.dataId());
  }

  private static IOException notReadyInTime(ReplicaStatus last) {
    return new IOException(
        (last.dataId().isEmpty()
                ? "the service was not ready within --start-timeout"
                : "the service is not ready")
            + (last.detail().isEmpty() ? "" : ": " + last.detail()));
  }

  @Override
  protected String deactivationStep() {
    return "demoting the service";
  }

  @Override
  protected void makePassive(MonotonicDeadline deadline) {
    if (!command.isRunning(promotedInstance)) {
      // An instance that runs now is a replica, and its offset need not cover every write.
      throw new ForcedStopException("the service was not running as a primary");
    }
    if (failedProbes.get() >= PROBES_UNTIL_UNRESPONSIVE) {
      command.kill();
      throw new ForcedStopException("the command was killed because its probes kept failing");
    }
    try {
      process.demote(deadline);
    } catch (IOException e) {
      throw new ForcedStopException("the command was killed: " + e.getMessage());
    } catch (InterruptedException handoverWasForced) {
      throw new ForcedStopException("the command was killed because it was not demoted in time");
    }
    command.requireNotKilled();
    finalProbe = new CountDownLatch(1);
  }

  boolean isLeased() {
    return leased;
  }

  /** However the command has ended, no other primary may run here when the lease is released. */
  @Override
  public void disarm(String reason) {
    super.disarm(reason); // This comes first, because an expired guard runs no probe.
    var _ = process.stopForeignService();
    leased = false;
    promotedInstance = SupervisedCommand.NOT_RUNNING;
  }

  @Override
  public Outcome standBy() throws IOException, InterruptedException {
    // The agent also derives a readiness from the probes, and reports the worse of the two.
    status.ready();
    started.countDown();
    var _ = finalProbe.await(Recipe.PROBE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    while (!process.ensureStarted(Recipe.Start.NORMAL)) {
      // A primary to follow interrupts this. Until then, only an operator can provide data.
      Thread.sleep(EMPTY_RECHECK.toMillis());
    }
    Outcome outcome = neverCompleted(SupervisedCommand.outcomeOf(command.awaitExit()));
    status.syncing(outcome.text());
    return outcome;
  }

  @Override
  public Outcome watch() throws InterruptedException {
    return neverCompleted(super.watch());
  }

  /** A service has no work that it could complete, so it is restarted after any exit. */
  private static Outcome neverCompleted(Outcome exit) {
    return exit.kind() == Outcome.Kind.COMPLETED ? Outcome.Kind.CRASHED.because(exit.text()) : exit;
  }

  /**
   * Does the slow parts of a stop while the service is still the primary, for as long as they
   * progress. A {@code --stop-grace} asks for a stop within a fixed time instead.
   */
  @Override
  public void prepareShutdown() {
    if (holdsLease() && settings.stop().grace() == null) {
      status
          .groupTimes()
          .filter(GroupTimes::progressDeadlines)
          .ifPresent(times -> service.prepareShutdown(times.demoteDeadline()));
    }
  }

  @Override
  public void close() {
    try {
      super.close();
    } finally {
      recipe.close();
    }
  }
}
