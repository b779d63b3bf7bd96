package io.baton.coordinator.raft.digest;

import io.baton.coordinator.raft.DaemonThreads;
import io.baton.coordinator.service.FaultHandler;
import io.baton.coordinator.service.LogListener;
import io.baton.coordinator.state.model.Entity;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Compares this coordinator's state with that of the other voters, continuously and on its own
 * thread. Each coordinator decides only about itself, because the leader may be the one that is
 * wrong.
 */
public final class StateComparison implements AutoCloseable {
  /** The time between two digests of a busy cluster. It must be the same in all versions. */
  public static final Duration INTERVAL = Duration.ofSeconds(30);

  private final Duration interval;
  private final DigestPeers peers;
  private final Executor core;
  private final FaultHandler faults;
  private final DigestRecorder recorder;
  private final DigestExchange exchange;
  private final AtomicBoolean tickQueued = new AtomicBoolean();

  /** Discards tasks after the close, because the log applies its last entries later. */
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1, DaemonThreads.named("raft-digests"), new ThreadPoolExecutor.DiscardPolicy());

  /**
   * Creates the comparison without starting it.
   *
   * @param listener the listener that applies the log
   * @param state supplies the applied state; called on the core thread
   */
  public StateComparison(
      Duration interval,
      DigestPeers peers,
      LogListener listener,
      Supplier<Stream<Entity>> state,
      Executor core,
      FaultHandler faults) {
    this.interval = interval;
    this.peers = peers;
    this.core = core;
    this.faults = faults;
    this.recorder =
        new DigestRecorder(
            listener,
            state,
            new DigestSchedule(interval),
            task -> thread.execute(haltOnFailure(task)));
    this.exchange = new DigestExchange(peers, recorder::recent);
  }

  /** Returns the listener with which the log must be started. */
  public LogListener listener() {
    return recorder;
  }

  /** Handles another coordinator's request. The log must be started. Does not block. */
  public DigestPeers.Report respond(DigestPeers.Report caller) {
    return exchange.respond(caller);
  }

  /**
   * Starts comparing. The log must be started.
   *
   * @param onDivergence called once if a majority contradicts a digest of this coordinator
   */
  public void start(Consumer<StateDigest> onDivergence) {
    long tickMillis = interval.toMillis() / DigestSchedule.TICKS_PER_INTERVAL;
    var unused =
        thread.scheduleWithFixedDelay(
            haltOnFailure(() -> tick(onDivergence)), 0, tickMillis, TimeUnit.MILLISECONDS);
  }

  private void tick(Consumer<StateDigest> onDivergence) {
    Optional<StateDigest> contradicted = exchange.compare();
    if (contradicted.isPresent()) {
      thread.shutdown();
      onDivergence.accept(contradicted.get());
    } else if (tickQueued.compareAndSet(false, true)) {
      core.execute(
          () -> {
            tickQueued.set(false);
            if (!thread.isShutdown()) {
              recorder.tick(peers.appliedIndex());
            }
          });
    }
  }

  private Runnable haltOnFailure(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        if (!thread.isShutdown()) {
          throw faults.fatal("raft: the state comparison failed", e);
        }
      }
    };
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
