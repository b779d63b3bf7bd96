package io.baton.run.job;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.files.internal.fitness.DetailCodes;
import io.baton.run.SignalForwarder;
import io.baton.run.guard.Containment;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A member that joins its group only to run commands under locks. It stays SYNCING, so it never
 * takes a lease. It owns the agent and the guards, and handles the process's signals. Thread-safe.
 */
public final class CommandMember implements AutoCloseable {

  private static final long LEAVE_TIMEOUT_SECONDS = 5;

  /** What the first SIGTERM or SIGINT does to a running command. A second one always stops it. */
  public enum OnShutdown {
    STOP_COMMAND,
    AWAIT_COMMAND,

    /** Like {@link #AWAIT_COMMAND}, and other signals are not forwarded, as under cron. */
    AWAIT_CRONTAB
  }

  private final InheritedEnvironment inheritance = InheritedEnvironment.fromLauncher();
  private final ScheduledExecutorService timers = Executors.newScheduledThreadPool(2);
  private final CompletableFuture<Void> leaving = new CompletableFuture<>();
  private final OnShutdown onShutdown;
  private final Consumer<String> log;
  private final Agent agent;
  private final CommandRunners runners;
  private volatile Optional<Signal> shutdownSignal = Optional.empty();

  /**
   * Starts the agent and the guard in parallel, and returns without waiting for the coordinators.
   * The guard starts before any claim, so a machine that cannot start it leaves the work to the
   * others.
   *
   * @param agentBuilder the agent's connection and identity, with the group already named
   * @param commandInheritance what the commands inherit
   * @throws IOException if the guard cannot be started
   */
  public CommandMember(
      AgentBuilder agentBuilder,
      InheritedEnvironment commandInheritance,
      Containment containment,
      OnShutdown onShutdown,
      Consumer<String> log)
      throws IOException, InterruptedException {
    this.onShutdown = onShutdown;
    this.log = log;
    Future<CommandRunners> starting =
        timers.submit(() -> new CommandRunners(commandInheritance, containment, log));
    try {
      agent = startAgent(agentBuilder);
    } catch (RuntimeException e) {
      discard(starting);
      throw e;
    }
    try {
      runners = starting.get();
    } catch (ExecutionException e) {
      agent.close();
      timers.shutdown();
      throw e.getCause() instanceof IOException known
          ? known
          : new IOException("the guard process did not start: " + e.getCause(), e);
    }
    if (InheritedEnvironment.wasSavedByLauncher()) {
      SignalForwarder.start(inheritance, this::forward, this::shutDown);
    }
    everySecond(runners::maintain);
  }

  private void discard(Future<CommandRunners> starting) throws InterruptedException {
    timers.shutdown();
    try {
      starting.get().close();
    } catch (ExecutionException noGuard) {
      // The caller reports the agent's failure.
    }
  }

  /** Starts an agent whose member takes no lease, and writes no history. */
  public static Agent startAgent(AgentBuilder builder) {
    Agent agent =
        builder
            .forOneCommand(true)
            .shutdownHook(false)
            .crashWitness(false) // only the guard knows when the command has ended
            .readiness(Readiness.SYNCING)
            .checksWhileActive(true)
            .start();
    agent
        .groups()
        .forEach(
            group -> agent.group(group).setReadiness(Readiness.SYNCING, DetailCodes.ONE_COMMAND));
    return agent;
  }

  /** Makes the guard report the death of this process, for one of the process's agents. */
  public void reportCrashes(Agent each) {
    runners.reports().follow(each);
  }

  public Agent agent() {
    return agent;
  }

  public CommandRunners runners() {
    return runners;
  }

  /**
   * Passes the agent's problem to the observer once a second. The member's readiness is left out,
   * because it does not affect locks.
   */
  public void observeProblem(Consumer<Optional<AgentProblem>> observer) {
    everySecond(() ->
        observer.accept(
            agent.problems().stream()
                .filter(problem -> problem.code() != ProblemCode.NOT_READY)
                .findFirst()));
  }

  private void everySecond(Runnable task) {
    var _ = timers.scheduleWithFixedDelay(task, 0, 1, TimeUnit.SECONDS);
  }

  private void forward(Signal signal) {
    if (runners.isRunning() && onShutdown != OnShutdown.AWAIT_CRONTAB) {
      runners.forward(signal);
    } else if (onShutdown == OnShutdown.STOP_COMMAND
        && signal.isIn(Signal.mask(Signal.HUP, Signal.QUIT) & ~inheritance.ignoredSignals())) {
      // A command that waits for its lock must not start after its terminal has been closed.
      shutDown(signal);
    }
  }

  private void shutDown(Signal signal) {
    boolean stop = onShutdown == OnShutdown.STOP_COMMAND || shutdownSignal.isPresent();
    shutdownSignal = Optional.of(signal);
    leave();
    if (stop) {
      runners.stop();
    } else if (runners.isRunning()) {
      log.accept("waiting for the running command; send " + signal + " again to stop it");
    }
  }

  /** Returns the signal that requested a shutdown, if there was one. */
  public Optional<Signal> shutdownSignal() {
    return shutdownSignal;
  }

  /** Makes waiting and later claims fail. A held lock is renewed until it is released. */
  public void leave() {
    var _ = closeAgent();
    leaving.complete(null);
  }

  /** Blocks until a signal requests a shutdown, or {@link #leave} is called. */
  public void awaitShutdown() {
    leaving.join();
  }

  /** Like {@link #awaitShutdown()}, but returns false if the timeout expires first. */
  public boolean awaitShutdown(long timeoutMillis) {
    return leaving
        .thenApply(nothing -> true)
        .completeOnTimeout(false, timeoutMillis, TimeUnit.MILLISECONDS)
        .join();
  }

  private CompletableFuture<Void> closeAgent() {
    // The argument applies only to work under a lease.
    return agent.closeAsync(Duration.ofDays(1));
  }

  @Override
  public void close() {
    timers.shutdownNow();
    runners.close();
    closeAgent().completeOnTimeout(null, LEAVE_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }
}
