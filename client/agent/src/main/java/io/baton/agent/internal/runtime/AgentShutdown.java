package io.baton.agent.internal.runtime;

import io.baton.agent.internal.base.LastShutdownHook;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.concurrent.ThreadPerTaskExecutor;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.lock.ThreadGrants;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Shuts an agent down: stops its work, and then frees its resources, on the thread that waits in
 * {@code close()} or on a pool thread. Never throws. Guarded by the engine's lock.
 */
final class AgentShutdown implements LastShutdownHook.Participant {
  private static final long POLL_MILLIS = 50;
  private static final long ANNOUNCE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final AgentWiring wiring;
  private final AgentEngine engine;
  private final SharedRuntime runtime;
  private final boolean ownsRuntime;
  private final @Nullable StateDirectory directory;
  private final CompletableFuture<Void> freed = new CompletableFuture<>();
  private final List<CompletableFuture<Void>> handovers = new ArrayList<>();
  private @Nullable BiConsumer<AgentCore, AgentInstant> closeCore;
  private boolean async;
  private volatile boolean exitsWithLock;
  private int waitingThreads;
  private boolean released;

  /**
   * Creates the shutdown handler of an agent.
   *
   * @param ownsRuntime whether this agent is the runtime's only user, and so closes it
   */
  AgentShutdown(
      AgentWiring wiring,
      SharedRuntime runtime,
      boolean ownsRuntime,
      @Nullable StateDirectory directory) {
    this.wiring = wiring;
    this.engine = wiring.engine();
    this.runtime = runtime;
    this.ownsRuntime = ownsRuntime;
    this.directory = directory;
    engine.afterInput(() -> {
      completeHandovers();
      releaseIfNoWaiters();
      engine.notifyAll(); // for SimulatedAgents
    });
  }

  AgentEngine engine() {
    return engine;
  }

  @Override
  public void onExit() {
    exitsWithLock = engine.groups().all().stream().anyMatch(ThreadGrants::holdsLockIn);
  }

  /** Begins the shutdown, with the close timeout unless one has begun before. Does not wait. */
  @Override
  public void begin() {
    engine.close(choose(AgentCore::close, false));
  }

  /** See {@link io.baton.agent.Agent#closeAsync}. */
  CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    long nanos = AgentSettings.nanos(interruptAfter);
    engine.close(choose((core, now) -> core.closeWithoutTimeout(now, nanos), true));
    return onNewThread(freed);
  }

  /** See {@link io.baton.agent.Agent#handOver}. */
  CompletableFuture<Void> handOver(Duration interruptAfter) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    CompletableFuture<Void> result = onNewThread(done);
    engine.handOver(AgentSettings.nanos(interruptAfter));
    engine.drive((core, now) -> handovers.add(done));
    return result;
  }

  private void completeHandovers() {
    if (!handovers.isEmpty() && engine.read(AgentCore::isHandedOver)) {
      List<CompletableFuture<Void>> done = List.copyOf(handovers);
      engine.defer(() -> done.forEach(each -> each.complete(null)));
      handovers.clear();
    }
  }

  /** The caller's stages may block, and the runtime's pools may be gone. */
  static CompletableFuture<Void> onNewThread(CompletableFuture<Void> future) {
    return future.thenRunAsync(
        () -> {}, new ThreadPerTaskExecutor(RuntimeThreads.named("baton-closed"), Runnable::run));
  }

  /** Returns how to close the core. The first caller decides. */
  private BiConsumer<AgentCore, AgentInstant> choose(
      BiConsumer<AgentCore, AgentInstant> proposed, boolean withoutTimeout) {
    synchronized (engine) {
      if (closeCore == null) {
        closeCore = proposed;
        async = withoutTimeout;
      }
      return closeCore;
    }
  }

  /**
   * Blocks until the agent is closed. Does not wait after {@link #closeAsync}, nor if called from
   * one of the agent's callbacks or tasks, whose return the shutdown waits for.
   */
  @Override
  public void close() {
    BiConsumer<AgentCore, AgentInstant> chosen = choose(AgentCore::close, false);
    boolean wait =
        engine.groups().all().stream().noneMatch(group -> group.runtime().runsOnThisThread());
    synchronized (engine) {
      wait &= !async;
      waitingThreads += wait ? 1 : 0;
    }
    engine.close(chosen);
    if (wait) {
      awaitClosed();
      release(1);
      if (engine.effects().hasCloseTimedOut()) {
        runtime.log().flush(); // the process may exit as soon as close() returns
      }
    }
  }

  /**
   * Waits for the shutdown, and drives the engine on this thread in case no other thread does. An
   * interrupt is restored afterwards, because leases and locks have to be released first.
   */
  private void awaitClosed() {
    long startNanos = System.nanoTime();
    boolean announced = false;
    boolean interrupted = false;
    boolean blockedInExit = false;
    while (!engine.effects().isClosed() && !engine.effects().hasCloseTimedOut()) {
      long timeout = engine.read(AgentCore::closeTimeoutNanos);
      if (System.nanoTime() - startNanos - TimeUnit.SECONDS.toNanos(1) >= timeout) {
        runtime.log().warn("the agent did not close in time");
        break;
      }
      if (!announced && System.nanoTime() - startNanos >= ANNOUNCE_AFTER_NANOS) {
        announced = true;
        announceWait(timeout);
      }
      boolean wasBlockedInExit = blockedInExit;
      blockedInExit = isOnlyExitPending() && !engine.read(AgentCore::isClosingWithBacklog);
      if (wasBlockedInExit && blockedInExit) {
        runtime
            .log()
            .info(
                "the work is blocked in System.exit or File.deleteOnExit; closing without waiting for it");
        break;
      }
      try {
        runtime.closeWaiter().await(engine.effects().closedLatch(), POLL_MILLIS);
        tick();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void announceWait(long timeoutNanos) {
    String unfinished = engine.read(AgentCore::describeUnfinished);
    if (!unfinished.isEmpty()) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(timeoutNanos);
      runtime.log().info("close() is waiting up to " + seconds + " s for " + unfinished);
    }
  }

  /** Ticks the engine and only logs a failure, because the next tick may succeed. */
  private void tick() {
    try {
      engine.tick();
    } catch (RuntimeException | Error e) {
      runtime.log().error("unexpected error in the agent's protocol core during shutdown", e);
    }
  }

  /**
   * Returns whether all remaining work is blocked in {@link System#exit}. Such a thread waits for
   * the shutdown hooks, one of which may be waiting here. The caller checks twice, so that the
   * final reports of other groups are sent.
   */
  private boolean isOnlyExitPending() {
    boolean exits = exitsWithLock;
    for (GroupEngine group : engine.groups().all()) {
      boolean exiting = group.runtime().isExiting();
      if (!exiting && !group.runtime().isIdle()) {
        return false;
      }
      exits |= exiting;
    }
    return exits;
  }

  /**
   * Frees the resources if the shutdown has finished and no thread is waiting in {@code close()}.
   * Called under the lock.
   */
  private void releaseIfNoWaiters() {
    if (!released && waitingThreads == 0 && engine.isFinished()) {
      runtime.urgent().execute(() -> release(0));
    }
  }

  /**
   * Frees the agent's resources, unless work under a lease or a lock is still running. In that case
   * the agent keeps renewing, and the state directory must not say that the work has stopped, so
   * the resources are freed when the work ends. Likewise, a backlog of reports keeps them until the
   * shutdown has finished.
   *
   * @param leaving the number of threads that have stopped waiting in {@code close()}
   */
  private void release(int leaving) {
    synchronized (engine) {
      waitingThreads -= leaving;
      if (released || !(engine.isFinished() || isStuckWithoutWork())) {
        return;
      }
      released = true;
    }
    runAndLogFailure(wiring::stop);
    if (directory != null) {
      runAndLogFailure(directory::close);
    }
    runAndLogFailure(() -> runtime.remove(this));
    if (ownsRuntime) {
      runAndLogFailure(runtime::close);
    }
    LastShutdownHook.remove(this);
    freed.complete(null);
  }

  /** Returns whether only errors in the core keep the shutdown from finishing. */
  private boolean isStuckWithoutWork() {
    return !engine.effects().hasCloseTimedOut()
        && engine.read(AgentCore::isQuiescent)
        && engine.read(AgentCore::describeUnfinished).isEmpty()
        && !engine.read(AgentCore::isClosingWithBacklog);
  }

  private void runAndLogFailure(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      runtime.log().warn("error while closing the agent: " + InternalErrors.describe(e), e);
    }
  }
}
