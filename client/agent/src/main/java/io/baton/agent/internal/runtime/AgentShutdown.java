package io.baton.agent.internal.runtime;

import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.concurrent.ThreadPerTaskExecutor;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Shuts an agent down: stops its work, and then frees its resources, on the thread that waits in
 * {@code close()} or on a spare thread. Never throws. Guarded by the engine's lock.
 */
final class AgentShutdown {
  private static final long LOOK_MILLIS = 50;
  private static final long ANNOUNCE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final AgentEngine engine;
  private final SharedRuntime runtime;
  private final boolean ownsRuntime;
  private final @Nullable StateDirectory directory;
  private final CompletableFuture<Void> freed = new CompletableFuture<>();
  private @Nullable BiConsumer<AgentCore, AgentInstant> closeCore;
  private boolean async;
  private @Nullable Thread shutdownHook;
  private int closers;
  private boolean released;

  /**
   * @param ownsRuntime whether no other agent uses it
   */
  AgentShutdown(
      AgentEngine engine,
      SharedRuntime runtime,
      boolean ownsRuntime,
      @Nullable StateDirectory directory) {
    this.engine = engine;
    this.runtime = runtime;
    this.ownsRuntime = ownsRuntime;
    this.directory = directory;
    engine.afterInput(this::releaseUnattended);
  }

  /** Closes the agent when the process exits. */
  void onExit() {
    Thread hook = new Thread(this::close, "baton-shutdown");
    Runtime.getRuntime().addShutdownHook(hook);
    shutdownHook = hook;
  }

  /** Begins the shutdown, with the close timeout unless one has begun before. Does not wait. */
  void begin() {
    engine.close(choose(AgentCore::close, false));
  }

  /** See {@link io.baton.agent.Agent#closeAsync}. */
  CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    long nanos = AgentSettings.nanos(interruptAfter);
    engine.close(choose((core, now) -> core.closeWithoutTimeout(now, nanos), true));
    // On a thread of its own: the caller's stages may block, and the runtime's pools may be gone.
    return freed.thenRunAsync(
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
  void close() {
    BiConsumer<AgentCore, AgentInstant> chosen = choose(AgentCore::close, false);
    boolean wait = engine.seats().all().stream().noneMatch(GroupRuntime::runsOnThisThread);
    synchronized (engine) {
      wait &= !async;
      closers += wait ? 1 : 0;
    }
    engine.close(chosen);
    if (wait) {
      awaitClosed();
      release(1);
      if (engine.outputs().hasGivenUp()) {
        runtime.log().flush(); // the process may exit as soon as close() returns
      }
    }
  }

  /**
   * Does itself what nobody else comes to. An interrupt is kept for later: what is in use has to be
   * given back first.
   */
  private void awaitClosed() {
    long begun = System.nanoTime();
    long timeout = engine.closeTimeoutNanos();
    long end = begun + timeout + TimeUnit.SECONDS.toNanos(1);
    boolean announced = false;
    boolean interrupted = false;
    boolean inVain = false;
    while (!engine.outputs().isClosed()) {
      if (System.nanoTime() - end >= 0) {
        runtime.log().warn("the agent did not close in time");
        break;
      }
      if (!announced && System.nanoTime() - begun >= ANNOUNCE_AFTER_NANOS) {
        announced = true;
        announceWait(timeout);
      }
      boolean seenBefore = inVain;
      inVain = onlyExitsAreLeft();
      if (seenBefore && inVain) {
        runtime.log().info("a callback ends the process; nobody waits for its return");
        break;
      }
      try {
        runtime.patience().await(engine.outputs().whenClosed(), LOOK_MILLIS);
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
    String unfinished = engine.unfinished();
    if (!unfinished.isEmpty()) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(timeoutNanos);
      runtime.log().info("close() is waiting up to " + seconds + " s for " + unfinished);
    }
  }

  /** What fails now may succeed at the next look. */
  private void tick() {
    try {
      engine.tick();
    } catch (RuntimeException | Error e) {
      runtime.log().error("an agent's core failed while it was closed", e);
    }
  }

  /**
   * Whether what has not stopped yet waits in {@link System#exit}, which waits for shutdown hooks,
   * which may wait here. It is looked at twice, so that others' last words are sent.
   */
  private boolean onlyExitsAreLeft() {
    boolean exits = false;
    for (GroupRuntime seat : engine.seats().all()) {
      boolean exiting = seat.isExiting();
      if (!exiting && !seat.isIdle()) {
        return false;
      }
      exits |= exiting;
    }
    return exits;
  }

  /** Under the lock: nobody waits for the end any more, and here it is. */
  private void releaseUnattended() {
    if (!released && closers == 0 && engine.outputs().isClosed() && engine.isQuiet()) {
      runtime.spare().execute(() -> release(0));
    }
  }

  /**
   * Frees what the agent used, unless a callback is still running: then the watchdog has work left,
   * and the lock of the state directory must outlive the activity. It is freed when that returns.
   *
   * @param leaving how many closers wait no longer
   */
  private void release(int leaving) {
    boolean quiet;
    synchronized (engine) {
      closers -= leaving;
      quiet = engine.isQuiet();
      if (released) {
        return;
      }
      released = quiet;
    }
    if (!quiet) {
      if (!engine.outputs().hasGivenUp()) {
        runtime.log().error("closed while a callback is running; its lease runs out by itself");
      }
      return;
    }
    free(engine::stop);
    if (directory != null) {
      if (engine.outputs().hasGivenUp()) {
        free(directory::forgetAll); // work under a lock may still run, so nothing is proven dead
      }
      free(directory::close);
    }
    free(() -> runtime.remove(this));
    if (ownsRuntime) {
      free(runtime::close);
    }
    free(this::removeShutdownHook);
    freed.complete(null);
  }

  private void free(Runnable one) {
    try {
      one.run();
    } catch (RuntimeException | Error e) {
      runtime.log().warn("closing: " + CallbackRun.describe(e), e);
    }
  }

  private void removeShutdownHook() {
    Thread hook = shutdownHook;
    if (hook != null && hook != Thread.currentThread()) {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException e) {
        // The process is ending, and the hook stays.
      }
    }
  }
}
