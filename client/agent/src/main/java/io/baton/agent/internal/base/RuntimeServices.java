package io.baton.agent.internal.base;

import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.agent.internal.transport.LeaderWatches;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** The clock, log, threads and connections that a runtime provides to its agents and watches. */
public abstract class RuntimeServices implements AutoCloseable {
  private final AgentClock clock;
  private final AsyncLog log;
  private final RuntimeThreads threads;
  private final CoordinatorChannels channels;
  private final LeaderWatches leaderWatches;
  private final Map<Class<?>, Object> singletons = new ConcurrentHashMap<>();

  protected RuntimeServices(
      AgentClock clock, AsyncLog log, RuntimeThreads threads, CoordinatorChannels channels) {
    this.clock = clock;
    this.log = log;
    this.threads = threads;
    this.channels = channels;
    this.leaderWatches = new LeaderWatches(channels, threads.io());
  }

  public AgentClock clock() {
    return clock;
  }

  public AsyncLog log() {
    return log;
  }

  public ScheduledExecutorService io() {
    return threads.io();
  }

  /** Returns the pool for tasks that may block for a long time. */
  public ExecutorService blocking() {
    return threads.blocking();
  }

  /** Returns the unbounded pool for observers, which may block indefinitely. */
  public ExecutorService observers() {
    return threads.observers();
  }

  public CoordinatorChannels channels() {
    return channels;
  }

  public InternalErrors errors() {
    return channels.errors();
  }

  public LeaderWatches leaderWatches() {
    return leaderWatches;
  }

  /** Returns this runtime's instance of a class from a package that depends on this one. */
  public <T> T singleton(Class<T> type, Supplier<T> factory) {
    return type.cast(singletons.computeIfAbsent(type, first -> factory.get()));
  }

  @Override
  public abstract void close();
}
