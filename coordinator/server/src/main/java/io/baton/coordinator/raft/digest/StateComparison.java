package io.baton.coordinator.raft.digest;

import io.baton.coordinator.raft.digest.DigestPeers.Progress;
import io.baton.coordinator.raft.digest.DigestPeers.Report;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.LogListener;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.task.DaemonThreads;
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

/**
 * Compares this coordinator's log positions and state with those of the other voters, continuously
 * and on its own thread. Each coordinator decides only about itself, because the leader may be the
 * one that is wrong.
 */
public final class StateComparison implements AutoCloseable {
  /** The time between two digests of a busy cluster. It must be the same in all versions. */
  public static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final int COMPARISONS_PER_INTERVAL = 15;

  private final Duration interval;
  private final DigestPeers peers;
  private final Executor core;
  private final FaultHandler faults;
  private final DigestRecorder recorder;
  private final DigestExchange exchange;
  private final RollbackEvidence evidence;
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
      Supplier<ClusterState> state,
      RollbackEvidence.Check rollbackCheck,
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
    this.evidence = new RollbackEvidence(peers, recorder::progress, rollbackCheck);
    this.exchange = new DigestExchange(peers, this::ownReport, evidence::add);
  }

  private Report ownReport() {
    Progress progress = recorder.progress();
    if (progress.history().spans().isEmpty()) {
      // No round has followed the snapshot.
      LogHistory last = new LogHistory(peers.applied(peers.appliedIndex()).stream().toList());
      progress = new Progress(progress.clusterId(), progress.revision(), last);
    }
    return new Report(peers.electorate(), peers.self(), recorder.recent(), progress);
  }

  /** Returns the listener with which the log must be started. */
  public LogListener listener() {
    return recorder;
  }

  /** Handles another coordinator's request. The log must be started. */
  public Report respond(Report caller) {
    return exchange.respond(caller);
  }

  /**
   * Starts comparing. The log must be started.
   *
   * @param onContradiction called once if a majority contradicts this coordinator
   */
  public void start(Consumer<StateVerdict> onContradiction) {
    repeat(DigestSchedule.TICKS_PER_INTERVAL, this::tick);
    // A coordinator that stopped during its replay would never report how far it had come.
    long replayEnd = peers.committedIndex();
    repeat(
        COMPARISONS_PER_INTERVAL,
        () -> {
          if (peers.appliedIndex() >= replayEnd) {
            compare(onContradiction);
          }
        });
  }

  /** Tells the voters the last revision that this coordinator's clients can have seen. Blocks. */
  public void sendFinalReport() {
    var _ = exchange.compare();
  }

  private void repeat(int timesPerInterval, Runnable task) {
    long millis = interval.toMillis() / timesPerInterval;
    var _ = thread.scheduleWithFixedDelay(haltOnFailure(task), 0, millis, TimeUnit.MILLISECONDS);
  }

  private void compare(Consumer<StateVerdict> onContradiction) {
    evidence.checkAgain();
    Optional<StateVerdict> contradicted = exchange.compare();
    if (contradicted.isPresent()) {
      thread.shutdown();
      onContradiction.accept(contradicted.get());
    }
  }

  private void tick() {
    if (tickQueued.compareAndSet(false, true)) {
      core.execute(() -> {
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
