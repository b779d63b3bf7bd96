package io.baton.agent.internal.runtime;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The end of an agent: its activities stop, and then what it used is freed, by whoever waits for
 * that or by a spare thread. Nothing here throws. Guarded by the engine's lock.
 */
final class Shutdown {
  private static final long LOOK_MILLIS = 50;
  private static final long ANNOUNCE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final AgentEngine engine;
  private final SharedRuntime runtime;
  private final boolean ownsRuntime;
  private final @Nullable StateDirectory directory;
  private @Nullable Thread shutdownHook;
  private int closers;
  private boolean released;

  /**
   * @param ownsRuntime whether no other agent uses it
   */
  Shutdown(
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

  /** Has every activity end, and doesn't wait for it. */
  void begin() {
    engine.close();
  }

  /** From one of its own callbacks or tasks it doesn't wait: the end waits for that to return. */
  void close() {
    boolean wait = engine.seats().all().stream().noneMatch(GroupSeat::runsOnThisThread);
    synchronized (engine) {
      closers += wait ? 1 : 0;
    }
    begin();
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
    for (GroupSeat seat : engine.seats().all()) {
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
