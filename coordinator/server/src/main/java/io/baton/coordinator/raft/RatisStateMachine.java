package io.baton.coordinator.raft;

import io.baton.coordinator.codec.CorruptDataException;
import io.baton.coordinator.codec.LogCodec;
import io.baton.coordinator.raft.durability.StorageListener;
import io.baton.coordinator.raft.snapshot.SnapshotInstallReminder;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.LogListener;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.task.DaemonThreads;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the coordinator to Ratis's state machine interface. Entries are decoded on Ratis's updater
 * thread, passed to the core thread in order, and acknowledged once they are applied. Responses do
 * not go through Ratis. Instead, {@link LogListener#applied} runs on every coordinator.
 *
 * <p>The applied index advances only on the core thread, so it is never ahead of the store.
 */
public final class RatisStateMachine extends BaseStateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(RatisStateMachine.class);

  /**
   * The interval between install reminders. A leader normally repeats its notification several
   * times per second until the snapshot is loaded.
   */
  private static final long REMINDER_INTERVAL_MILLIS = 1_000;

  /** Runs each reminder on a new thread, because a reminder blocks while the snapshot is loaded. */
  private static final Executor REMINDER_EXECUTOR =
      task -> DaemonThreads.named("raft-reminder").newThread(task).start();

  /** The time allowed for Ratis's updater thread to resume after it has loaded a snapshot. */
  private static final long SETTLE_MILLIS = 1_000;

  /**
   * The number of applied bytes that count as one more unit of work, so that a large entry counts
   * as several small ones.
   */
  private static final int BYTES_PER_WORK_UNIT = 4_096;

  /**
   * The maximum number of entries that are queued for the core thread. The updater thread blocks at
   * this limit.
   */
  private static final int MAX_IN_FLIGHT = 64;

  private final LogListener listener;
  private final SnapshotStore snapshots;
  private final SnapshotSource fetcher;
  private final Predicate<TermIndex> acceptsOffer;
  private final StorageListener storageListener;
  private final Executor core;
  private final FaultHandler faults;
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final CheckpointStorage storage = new CheckpointStorage();
  private final AtomicLong loads = new AtomicLong();
  private final AtomicLong appliedBytes = new AtomicLong();
  private volatile CompletableFuture<?> reloaded = CompletableFuture.completedFuture(null);
  private volatile boolean closing;

  /** Fetches snapshots that this coordinator needs in order to catch up. */
  public interface SnapshotSource {
    /**
     * Starts fetching the leader's newest snapshot, which must include the index {@code minIndex}.
     * Does not block.
     */
    CompletableFuture<Position> fetch(RaftPeerProto leader, long minIndex);
  }

  RatisStateMachine(
      LogListener listener,
      SnapshotStore snapshots,
      SnapshotSource fetcher,
      Predicate<TermIndex> acceptsOffer,
      StorageListener storageListener,
      Executor core,
      FaultHandler faults) {
    this.listener = listener;
    this.snapshots = snapshots;
    this.fetcher = fetcher;
    this.acceptsOffer = acceptsOffer;
    this.storageListener = storageListener;
    this.core = core;
    this.faults = faults;
  }

  /** Returns the total size of all entries that this process has applied. */
  long appliedBytes() {
    return appliedBytes.get();
  }

  /** Returns a counter that grows with each applied entry, and by more for large entries. */
  long work() {
    return getLastAppliedTermIndex().getIndex() + appliedBytes.get() / BYTES_PER_WORK_UNIT;
  }

  /** Marks the coming close as intentional, so that it is not treated as a fatal error. */
  void expectClose() {
    closing = true;
  }

  // ------------------------------------------------------------------ lifecycle

  @Override
  public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage)
      throws IOException {
    super.initialize(server, groupId, raftStorage);
    // Ratis pitfall 26: Ratis replays from the newest snapshot, so the store was opened at exactly
    // that position.
    snapshots.newest().ifPresent(position -> setLastAppliedTermIndex(termIndex(position)));
    getLifeCycle().startAndTransition(() -> {});
  }

  @Override
  public void close() {
    if (!closing) {
      throw faults.fatal("raft: Ratis closed its division unexpectedly", null);
    }
    getLifeCycle().checkStateAndClose();
  }

  // ------------------------------------------------------------------ entries

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    Round round = decode(entry);
    int bytes = entry.getStateMachineLogEntry().getLogData().size();
    return applyOnCore(
            entry.getTerm(),
            entry.getIndex(),
            () -> {
              listener.applied(entry.getTerm(), entry.getIndex(), round);
              appliedBytes.addAndGet(bytes);
            })
        .thenApply(applied -> Message.EMPTY);
  }

  /**
   * Advances the applied index for Ratis's own configuration and metadata entries. Otherwise, Ratis
   * hangs after a log purge (Ratis pitfall 13).
   */
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    var _ = applyOnCore(term, index, () -> listener.appliedInternalEntry(term, index));
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto voters) {
    storageListener.votersChanged(
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(index)
            .setConfigurationEntry(voters)
            .build());
  }

  private Round decode(LogEntryProto entry) {
    try {
      return LogCodec.decode(entry.getStateMachineLogEntry().getLogData().toByteArray());
    } catch (CorruptDataException e) {
      throw faults.fatal("raft: cannot decode entry " + entry.getIndex(), e);
    }
  }

  private CompletableFuture<Void> applyOnCore(long term, long index, Runnable apply) {
    inFlight.acquireUninterruptibly();
    return CompletableFuture.runAsync(
        () -> {
          try {
            apply.run();
            updateLastAppliedTermIndex(term, index);
          } catch (RuntimeException | Error e) {
            throw faults.fatal("raft: failed to apply entry " + term + "/" + index, e);
          } finally {
            inFlight.release();
          }
        },
        core);
  }

  // ------------------------------------------------------------------ leadership

  /**
   * Called on the updater thread, after all entries of earlier terms have been passed to the core
   * thread.
   */
  @Override
  public void notifyLeaderReady() {
    long term = division().getInfo().getCurrentTerm();
    core.execute(() -> listener.ready(term));
    // If leadership is already lost, that notification may have been queued before the one above
    // and would have no effect, so repeat it.
    if (!division().getInfo().isLeader()) {
      core.execute(listener::notLeader);
    }
  }

  /** Called while Ratis holds its lock, so it must not block. */
  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    core.execute(listener::notLeader);
  }

  /** Called while Ratis holds its lock, so it must not wait for the core thread. */
  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    long term = division().getInfo().getCurrentTerm();
    if (leader.equals(member.getPeerId())) {
      storageListener.elected(term);
    }
    core.execute(() -> listener.leaderChanged(term, RaftPeers.name(leader)));
  }

  // ------------------------------------------------------------------ failures

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
    if (!closing) {
      throw faults.fatal("raft: failed to write the log", cause);
    }
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
    if (!closing) {
      throw faults.fatal("raft: Ratis shut down unexpectedly", null);
    }
  }

  // ------------------------------------------------------------------ snapshots

  /**
   * Fetches a snapshot because the leader's log no longer has the entries that this coordinator
   * needs. Ratis holds its lock during this call, so the fetch runs on another thread. It starts
   * only after the previous snapshot has been loaded, because overlapping installations stall the
   * follower (Ratis pitfall 29).
   *
   * @return a future for the position of a durable snapshot, or for null if no snapshot is needed
   */
  @Override
  public CompletableFuture<@Nullable TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex firstInLog) {
    if (firstInLog.getIndex() == 0 || !acceptsOffer.test(firstInLog)) {
      return CompletableFuture.completedFuture(null);
    }
    RaftPeerProto leader = role.getFollowerInfo().getLeaderInfo().getId();
    return reloaded
        .thenCompose(ready -> fetcher.fetch(leader, firstInLog.getIndex() - 1))
        .thenApply(position -> {
          remindUnlessLoaded(firstInLog);
          return termIndex(position);
        });
  }

  /**
   * Repeats the leader's install notification until the snapshot is loaded, because the leader may
   * stop sending it (Ratis pitfall 30).
   */
  private void remindUnlessLoaded(TermIndex firstInLog) {
    long before = loads.get();
    var _ =
        getServer()
            .thenAccept(server ->
                remindUnlessLoaded(new SnapshotInstallReminder(division(), firstInLog), before));
  }

  private void remindUnlessLoaded(SnapshotInstallReminder reminder, long loadsBefore) {
    CompletableFuture.delayedExecutor(
            REMINDER_INTERVAL_MILLIS, TimeUnit.MILLISECONDS, REMINDER_EXECUTOR)
        .execute(() -> {
          if (closing || loads.get() != loadsBefore) {
            return;
          }
          try {
            reminder.remind();
          } catch (IOException | RuntimeException e) {
            LOG.info("cannot load the fetched snapshot yet; will retry", e);
          }
          remindUnlessLoaded(reminder, loadsBefore);
        });
  }

  /**
   * Prepares for loading a snapshot. There is nothing to sync here, because the fetch has already
   * made the snapshot durable (Ratis pitfall 14).
   */
  @Override
  public void pause() {
    if (getLifeCycleState() != LifeCycle.State.RUNNING) {
      throw faults.fatal("raft: a new snapshot arrived before the previous one was loaded", null);
    }
    loads.incrementAndGet();
    reloaded = new CompletableFuture<>();
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /**
   * Loads the newest snapshot. Called on the updater thread, which passes no further entries to the
   * core thread in the meantime. The core thread keeps serving from the old state until the new one
   * has been read.
   */
  @Override
  public void reinitialize() throws IOException {
    try (SnapshotStore.Loaded loaded = snapshots.load()) {
      runOnCore(() -> {
        loaded.use();
        setLastAppliedTermIndex(termIndex(loaded.position().orElseThrow()));
        listener.stateReplaced(loaded.state(), getLastAppliedTermIndex().getIndex());
      });
    }
    getLifeCycle().startAndTransition(() -> {});
    CompletableFuture<?> done = reloaded;
    CompletableFuture.delayedExecutor(SETTLE_MILLIS, TimeUnit.MILLISECONDS)
        .execute(() -> done.complete(null));
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return storage;
  }

  /**
   * Reports the position of the newest snapshot to Ratis, which never accesses the snapshot files.
   * A snapshot that is fetched but not loaded does not count, because Ratis would take the local
   * entries up to its index as committed.
   */
  private final class CheckpointStorage implements StateMachineStorage {
    private @Nullable SnapshotInfo latest;

    @Override
    public void init(RaftStorage raftStorage) {}

    @Override
    public synchronized @Nullable SnapshotInfo getLatestSnapshot() {
      snapshots
          .newest()
          .filter(position -> position.index() <= getLastAppliedTermIndex().getIndex())
          .ifPresent(position -> latest = new SnapshotPosition(termIndex(position)));
      return latest;
    }

    @Override
    public void format() {}

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}
  }

  private record SnapshotPosition(TermIndex termIndex) implements SnapshotInfo {
    @Override
    public TermIndex getTermIndex() {
      return termIndex;
    }

    @Override
    public List<FileInfo> getFiles() {
      return List.of();
    }
  }

  private void runOnCore(Runnable work) throws IOException {
    try {
      CompletableFuture.runAsync(work, core).join();
    } catch (CompletionException e) {
      throw new IOException("a task failed on the core thread", e.getCause());
    }
  }

  private RaftServer.Division division() {
    try {
      return getServer().join().getDivision(getGroupId());
    } catch (IOException e) {
      throw new IllegalStateException("cannot find this state machine's own Ratis division", e);
    }
  }

  private static TermIndex termIndex(Position position) {
    return TermIndex.valueOf(position.term(), position.index());
  }
}
