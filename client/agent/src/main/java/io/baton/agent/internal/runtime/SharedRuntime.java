package io.baton.agent.internal.runtime;

import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.clock.SuspendAwareClock;
import io.baton.agent.internal.clock.TestClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.agent.internal.transport.LeaderWatches;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads, connections and clock that the agents of a process share. Services know it as {@link
 * io.baton.agent.runtime.AgentRuntime}.
 */
public class SharedRuntime implements AutoCloseable {
  private final AgentClock clock;
  private final AsyncLog log;
  private final DeadlineWatchdog watchdog;
  private final RuntimeThreads threads;
  private final CoordinatorChannels channels;
  private final LeaderWatches leaderWatches;
  private final Patience patience;
  private final Set<AgentShutdown> agents = new LinkedHashSet<>();
  private boolean closing;
  private boolean freed;

  /** How the thread that closes an agent waits for its end. */
  interface Patience {
    void await(CountDownLatch end, long millis) throws InterruptedException;
  }

  /**
   * A runtime with at most that many callback threads: further callbacks wait, and count as slow
   * meanwhile. One a group is always enough.
   */
  public SharedRuntime(int callbackThreads) {
    this(callbackThreads, Credentials.ofThisProcess(), startLog());
  }

  /** The same with the credentials in that directory. */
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

  /** The same without credentials, and with a clock that is the caller's. */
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
            threads.io(), threads.blocking(), credentials.renewing(log::info, log::warn)),
        (end, millis) -> {
          boolean unused = end.await(millis, TimeUnit.MILLISECONDS);
        });
    LeaseWarmUp.hold(channels);
  }

  /** The first thread of all: nothing has started where the agent can't work. */
  private static AsyncLog startLog() {
    DependencyCheck.check();
    return new AsyncLog(RuntimeThreads.named("baton-log"));
  }

  /**
   * One made of given parts.
   *
   * @param network null: that of this machine
   */
  SharedRuntime(
      AgentClock clock,
      AsyncLog log,
      DeadlineWatchdog watchdog,
      RuntimeThreads threads,
      @Nullable CoordinatorChannels network,
      Patience patience) {
    this.clock = clock;
    this.log = log;
    this.watchdog = watchdog;
    this.threads = threads;
    this.channels =
        network == null ? new CoordinatorChannels(threads.io(), threads.blocking()) : network;
    this.leaderWatches = new LeaderWatches(channels, threads.io());
    this.patience = patience;
  }

  public AgentClock clock() {
    return clock;
  }

  public AsyncLog log() {
    return log;
  }

  public DeadlineWatchdog watchdog() {
    return watchdog;
  }

  public ScheduledExecutorService io() {
    return threads.io();
  }

  ExecutorService callbacks() {
    return threads.callbacks();
  }

  /** For what has to run when no other thread comes to it. */
  ExecutorService spare() {
    return threads.spare();
  }

  /** For what may block for long. */
  public ExecutorService blocking() {
    return threads.blocking();
  }

  /** For observers, which may block as long as they like: as many threads as are busy. */
  public ExecutorService observers() {
    return threads.observers();
  }

  Patience patience() {
    return patience;
  }

  public CoordinatorChannels channels() {
    return channels;
  }

  LeaderWatches leaderWatches() {
    return leaderWatches;
  }

  // ------------------------------------------------------------------ the end

  /** An agent needs it from now on. */
  synchronized void add(AgentShutdown agent) {
    if (closing) {
      throw new IllegalStateException("the runtime is closed");
    }
    agents.add(agent);
  }

  /** An agent needs it no more. */
  void remove(AgentShutdown agent) {
    synchronized (this) {
      agents.remove(agent);
    }
    freeUnused();
  }

  /**
   * Closes the agents that are not closed yet, as {@link io.baton.agent.Agent#close} does, then
   * ends its threads and connections. Where a callback outlives that, they stay until it returns:
   * they guard its lease.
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
    freeUnused();
  }

  private void freeUnused() {
    synchronized (this) {
      if (!closing || freed || !agents.isEmpty()) {
        return;
      }
      freed = true;
    }
    leaderWatches.close();
    channels.close();
    watchdog.close();
    threads.shutdown();
    log.close();
    clock.close();
  }
}
