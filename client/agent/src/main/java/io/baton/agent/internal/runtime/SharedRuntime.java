package io.baton.agent.internal.runtime;

import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.clock.SuspendAwareClock;
import io.baton.agent.internal.clock.TestClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.dispatch.DeadlineWatchdog;
import io.baton.agent.internal.stuck.WorkWatcher;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.agent.internal.transport.LibraryLogs;
import io.baton.agent.runtime.BackgroundLog;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Starts the services that the agents of a process share, and stops them after its last agent. Its
 * public subclass is {@link io.baton.agent.runtime.AgentRuntime}.
 */
@SuppressWarnings("this-escape") // The only subclass adds no state.
public class SharedRuntime extends RuntimeServices {
  static {
    try {
      LibraryLogs.moveToBackground();
    } catch (LinkageError e) {
      // DependencyCheck explains what is missing.
    }
  }

  private final DeadlineWatchdog watchdog;
  private final WorkWatcher workWatcher;
  private final RuntimeThreads threads;
  private final CloseWaiter closeWaiter;
  private final Set<AgentShutdown> agents = new LinkedHashSet<>();
  private boolean closing;
  private boolean freed;

  /** The way in which a closing thread waits for an agent to shut down. */
  interface CloseWaiter {
    void await(CountDownLatch closed, long millis) throws InterruptedException;
  }

  /**
   * Creates a runtime with at most the given number of threads for callbacks that start work.
   * Further starts wait, and the wait counts towards their deadlines. Stops have no limit.
   */
  public SharedRuntime(int callbackThreads) {
    this(callbackThreads, Credentials.ofThisProcess(), startLog());
  }

  /** Creates a runtime that uses the credentials in the given directory. */
  protected SharedRuntime(int callbackThreads, Path credentials) {
    this(callbackThreads, Credentials.in(credentials), startLog());
  }

  private SharedRuntime(int callbackThreads, Credentials credentials, AsyncLog log) {
    this(
        SuspendAwareClock.ofThisMachine(log::warn),
        credentials,
        log,
        RuntimeThreads.start(callbackThreads));
  }

  /** Creates a runtime without credentials that uses the given clock. */
  protected SharedRuntime(int callbackThreads, LongSupplier nanos) {
    this(callbackThreads, new TestClock(nanos));
  }

  SharedRuntime(int callbackThreads, AgentClock clock) {
    this(clock, Credentials.NONE, startLog(), RuntimeThreads.start(callbackThreads));
  }

  private SharedRuntime(
      AgentClock clock, Credentials credentials, AsyncLog log, RuntimeThreads threads) {
    this(
        clock,
        log,
        new DeadlineWatchdog(clock, log).start(),
        threads,
        new CoordinatorChannels(
            threads.io(),
            threads.blocking(),
            credentials
                .warningOfExpiry()
                .startReloading(log::info, SharedRuntime::warnOfCredentials)),
        (closed, millis) -> {
          var _ = closed.await(millis, TimeUnit.MILLISECONDS);
        });
    credentials.onChange(leaderWatches()::reconnect);
    LeaseWarmUp.runOnce(channels());
  }

  /**
   * Checks the dependencies, and then starts the logging thread. This is the runtime's first
   * thread, so none is left running if the check fails.
   */
  private static AsyncLog startLog() {
    DependencyCheck.check();
    return new AsyncLog(RuntimeThreads.named("baton-log"));
  }

  /**
   * Creates a runtime from the given parts.
   *
   * @param network the channels to use, or null to create plaintext ones
   */
  SharedRuntime(
      AgentClock clock,
      AsyncLog log,
      DeadlineWatchdog watchdog,
      RuntimeThreads threads,
      @Nullable CoordinatorChannels network,
      CloseWaiter closeWaiter) {
    super(
        clock,
        log,
        threads,
        network == null ? new CoordinatorChannels(threads.io(), threads.blocking()) : network);
    this.watchdog = watchdog;
    this.workWatcher = new WorkWatcher(log);
    this.threads = threads;
    this.closeWaiter = closeWaiter;
  }

  public DeadlineWatchdog watchdog() {
    return watchdog;
  }

  WorkWatcher workWatcher() {
    return workWatcher;
  }

  /** Returns whether the runtime's clock belongs to a test. */
  public static boolean isForTests(SharedRuntime runtime) {
    return runtime.clock() instanceof TestClock;
  }

  ExecutorService callbacks() {
    return threads.callbacks();
  }

  /** Returns the unbounded pool for whatever stops work. */
  ExecutorService urgent() {
    return threads.urgent();
  }

  CloseWaiter closeWaiter() {
    return closeWaiter;
  }

  synchronized List<AgentEngine> engines() {
    return agents.stream().map(AgentShutdown::engine).toList();
  }

  // ------------------------------------------------------------------ shutdown

  /** Registers an agent that uses this runtime. */
  synchronized void add(AgentShutdown agent) {
    if (closing) {
      throw new IllegalStateException("the runtime is closed");
    }
    agents.add(agent);
  }

  /** Unregisters an agent, and frees the runtime if it is closed and this was the last agent. */
  void remove(AgentShutdown agent) {
    synchronized (this) {
      agents.remove(agent);
    }
    freeIfUnused();
  }

  /**
   * Closes the agents that are still open, as {@link io.baton.agent.Agent#close} does, and then
   * stops the threads and closes the connections. If a callback is still running, they stay until
   * it returns, because they guard its lease.
   */
  @Override
  public void close() {
    List<AgentShutdown> open;
    synchronized (this) {
      closing = true;
      open = List.copyOf(agents);
    }
    open.forEach(AgentShutdown::begin);
    open.forEach(AgentShutdown::close);
    freeIfUnused();
  }

  private void freeIfUnused() {
    synchronized (this) {
      if (!closing || freed || !agents.isEmpty()) {
        return;
      }
      freed = true;
    }
    leaderWatches().close();
    channels().close();
    watchdog.close();
    workWatcher.close();
    threads.shutdown();
    log().close();
    clock().close();
  }

  /** These warnings have a logger of their own, because {@code baton run} shows no others. */
  private static void warnOfCredentials(String warning) {
    BackgroundLog.submit(() -> LoggerFactory.getLogger("io.baton.agent.credentials").warn(warning));
  }
}
