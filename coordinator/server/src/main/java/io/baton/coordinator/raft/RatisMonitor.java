package io.baton.coordinator.raft;

import io.baton.coordinator.raft.durability.CommitIndexFile;
import io.baton.coordinator.raft.fitness.PeerPaths;
import io.baton.coordinator.raft.peer.PeerReconnector;
import io.baton.coordinator.raft.peer.RaftConnectionCheck;
import io.baton.coordinator.raft.snapshot.SnapshotScheduler;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.LogListener;
import io.baton.coordinator.task.DaemonThreads;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Runs periodic checks, ten times per second, for things that Ratis does not report or handle
 * itself:
 *
 * <ul>
 *   <li>It halts the process if Ratis has closed after an error (Ratis pitfall 5).
 *   <li>It keeps the peer connections ready for an election (Ratis pitfall 8).
 *   <li>It measures the scheduling delay and the time to store a term, on which the election
 *       timeout depends.
 *   <li>It takes a snapshot when one is due (Ratis pitfall 18).
 *   <li>It checks that the term was stored (Ratis pitfall 39), and saves the commit index.
 *   <li>It makes the leader step down if the core thread is stuck.
 * </ul>
 *
 * <p>Tasks that may block on the disk or on a peer have their own threads. A shared pool is avoided
 * because its threads wake each other, which would be most of an idle cluster's CPU usage.
 */
final class RatisMonitor implements AutoCloseable {
  private static final long TICK_MILLIS = 100;
  private static final long MAX_TICKS_WITH_UNSTORED_TERM = 30_000 / TICK_MILLIS;
  private static final long LEADERLESS_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long FOLLOWER_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final RaftServer server;
  private final RaftServer.Division division;
  private final LogListener listener;
  private final Executor core;
  private final FaultHandler faults;
  private final CoreThreadWatchdog coreWatchdog;
  private final CommitIndexFile commitIndexFile;
  private final ChangeDrivenTask commitIndexWrite;
  private final ChangeDrivenTask commitIndexSync;
  private final ChangeDrivenTask snapshotCheck;
  private final PeerReconnector reconnector;
  private final AdaptiveTimeouts timeouts;
  private final ScheduledExecutorService monitorExecutor =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-watch"));
  private final ExecutorService fileExecutor =
      Executors.newSingleThreadExecutor(DaemonThreads.named("raft-files"));
  private final ExecutorService snapshotExecutor =
      Executors.newSingleThreadExecutor(DaemonThreads.named("raft-snapshots"));
  private boolean leaderKnown;
  private long lastCheckNanos;
  private long checkedConfiguration = Long.MIN_VALUE;
  private long lastTickNanos;
  private long checkedTerm;
  private long ticksWithUnstoredTerm;

  RatisMonitor(
      RatisLog log,
      RaftServer server,
      RaftServer.Division division,
      AdaptiveTimeouts timeouts,
      LongSupplier work,
      CommitIndexFile commitIndexFile,
      SnapshotScheduler snapshotScheduler,
      LogListener listener,
      Executor core,
      FaultHandler faults) {
    this.server = server;
    this.division = division;
    this.timeouts = timeouts;
    RaftConnectionCheck check = new RaftConnectionCheck(server, timeouts);
    this.reconnector =
        new PeerReconnector(peer ->
            log.paths().onTested(VoterId.parse(peer).name(), PeerPaths.Port.RAFT, check.run(peer)));
    this.listener = listener;
    this.core = core;
    this.faults = faults;
    this.coreWatchdog =
        new CoreThreadWatchdog(
            core,
            work,
            ManagementFactory.getThreadMXBean()::getThreadCpuTime,
            () -> timeouts.current().maxMillis() / TICK_MILLIS,
            () -> onCoreThreadStuck(log));
    this.commitIndexFile = commitIndexFile;
    this.commitIndexWrite =
        new ChangeDrivenTask(
            fileExecutor, haltOnFailure(() -> commitIndexFile.write(division.getRaftLog())));
    this.commitIndexSync = new ChangeDrivenTask(fileExecutor, haltOnFailure(commitIndexFile::sync));
    this.snapshotCheck =
        new ChangeDrivenTask(snapshotExecutor, haltOnFailure(snapshotScheduler::tick));
  }

  void start() {
    lastTickNanos = System.nanoTime();
    var _ =
        monitorExecutor.scheduleWithFixedDelay(
            haltOnFailure(this::checkRatis), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private interface MonitoringTask {
    void run() throws IOException;
  }

  private Runnable haltOnFailure(MonitoringTask task) {
    return () -> {
      try {
        if (!monitorExecutor.isShutdown()) {
          task.run();
        }
      } catch (Throwable e) {
        if (!monitorExecutor.isShutdown()) {
          throw faults.fatal("raft: a monitoring task failed", e);
        }
      }
    };
  }

  private void checkRatis() throws IOException {
    long now = System.nanoTime();
    timeouts.recordSchedulingDelay(
        TimeUnit.NANOSECONDS.toMillis(now - lastTickNanos) - TICK_MILLIS);
    lastTickNanos = now;
    requireRunning();
    checkLeader();
    checkConnections(now);
    coreWatchdog.tick();
    checkStoredTerm();
    commitIndexWrite.tick(division.getRaftLog().getLastCommittedIndex());
    // With a constant input, the task runs once per second.
    commitIndexSync.tick(0);
    snapshotCheck.tick(division.getInfo().getLastAppliedIndex());
  }

  private void onCoreThreadStuck(RatisLog log) {
    if (division.getInfo().isLeader()) {
      log.stepDown("the core thread is stuck");
    }
  }

  private void requireRunning() {
    LifeCycle.State state = division.getInfo().getLifeCycleState();
    boolean dead = state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION;
    if ((dead || server.getLifeCycleState().isClosingOrClosed()) && !monitorExecutor.isShutdown()) {
      throw faults.fatal("raft: Ratis has stopped unexpectedly (state " + state + ")", null);
    }
  }

  /**
   * Halts a candidate that has failed to store its term, because it would never campaign again. A
   * write that is only stalled is no such failure: the coordinator still extends leases.
   */
  private void checkStoredTerm() throws IOException {
    long term = division.getInfo().getCurrentTerm();
    long ticksBefore = term == checkedTerm ? ticksWithUnstoredTerm : 0;
    checkedTerm = term;
    ticksWithUnstoredTerm = isStored(term) ? 0 : ticksBefore + 1;
    timeouts.recordTerm(term, ticksWithUnstoredTerm * TICK_MILLIS);
    boolean due =
        ticksWithUnstoredTerm > 0 && ticksWithUnstoredTerm % MAX_TICKS_WITH_UNSTORED_TERM == 0;
    if (due && division.getInfo().isCandidate() && !isWritingTerm() && !isStored(term)) {
      throw faults.fatal(
          "raft: cannot write term " + term + " to the vote file; check the disk", null);
    }
  }

  private boolean isStored(long term) throws IOException {
    return division.getRaftStorage().getMetadataFile().getMetadata().getTerm() >= term;
  }

  /** Looks for a call of {@code RaftLog.persistMetadata}, whose failure Ratis does not report. */
  private static boolean isWritingTerm() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getMethodName().equals("persistMetadata"));
  }

  private void checkLeader() {
    boolean known = division.getInfo().getLeaderId() != null;
    if (leaderKnown && !known) {
      long term = division.getInfo().getCurrentTerm();
      core.execute(() -> reportNoLeader(term));
    }
    leaderKnown = known;
  }

  /**
   * Reports that no leader is known, unless one has been elected in the meantime. The core thread
   * is notified of a new leader separately.
   */
  private void reportNoLeader(long term) {
    if (division.getInfo().getLeaderId() == null) {
      listener.leaderChanged(term, "");
    }
  }

  /**
   * Checks the peer connections if that is due. A leader's log appenders reconnect by themselves.
   */
  private void checkConnections(long now) {
    long configuration = division.getRaftConf().getLogEntryIndex();
    boolean due =
        configuration != checkedConfiguration
            || now - lastCheckNanos
                >= (leaderKnown ? FOLLOWER_CHECK_NANOS : LEADERLESS_CHECK_NANOS);
    if (!due || division.getInfo().isLeader()) {
      return;
    }
    lastCheckNanos = now;
    checkedConfiguration = configuration;
    reconnector.reconnect(
        division.getRaftConf().getAllPeers().stream()
            .map(peer -> peer.getId().toString())
            .filter(peer -> !peer.equals(division.getId().toString()))
            .toList());
  }

  @Override
  public void close() throws IOException {
    monitorExecutor.shutdown();
    fileExecutor.shutdown();
    snapshotExecutor.shutdown();
    reconnector.close();
    commitIndexFile.write(division.getRaftLog());
  }
}
