package io.baton.coordinator.raft.snapshot;

import io.baton.coordinator.raft.RatisStateMachine;
import io.baton.coordinator.raft.VoterId;
import io.baton.coordinator.raft.durability.DurabilityGuard;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import io.baton.coordinator.task.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a snapshot from the leader through the peer service. A failed attempt is not fatal,
 * because the leader repeats its install notification.
 */
public final class SnapshotFetcher implements RatisStateMachine.SnapshotSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);

  private final String group;
  private final SnapshotStore snapshots;
  private final PeerClients peers;
  private final DurabilityGuard guard;
  private final Supplier<RaftServer.Division> division;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("raft-fetch"));

  public SnapshotFetcher(
      String group,
      SnapshotStore snapshots,
      PeerClients peers,
      DurabilityGuard guard,
      Supplier<RaftServer.Division> division) {
    this.group = group;
    this.snapshots = snapshots;
    this.peers = peers;
    this.guard = guard;
    this.division = division;
  }

  @Override
  public CompletableFuture<Position> fetch(RaftPeerProto leader, long minIndex) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return fetchNow(leader, minIndex);
          } catch (IOException e) {
            LOG.warn("failed to fetch a snapshot from {}", leader.getId().toStringUtf8(), e);
            throw new CompletionException(e);
          }
        },
        thread);
  }

  private Position fetchNow(RaftPeerProto leader, long minIndex) throws IOException {
    guard.awaitWritesBeforeSnapshot();
    String id = VoterId.parse(leader.getId().toStringUtf8()).name();
    Position position = peers.at(id, leader.getClientAddress()).fetchSnapshot(group, snapshots);
    if (position.index() < minIndex) {
      throw new IOException(
          "the snapshot from "
              + id
              + " ends at index "
              + position.index()
              + ", but must include index "
              + minIndex);
    }
    LOG.info("snapshot={}/{} from={}", position.term(), position.index(), id);
    // The store loads its newest snapshot, which an earlier attempt may have fetched.
    Position newest = snapshots.newest().orElseThrow();
    removeContradictingEntries(newest);
    return newest;
  }

  /**
   * Makes a log that contradicts the snapshot end before it, so that Ratis discards all of that log
   * (Ratis pitfall 41). Ratis accepts no entries while a snapshot is being fetched.
   */
  private void removeContradictingEntries(Position snapshot) {
    RaftLog log = division.get().getRaftLog();
    TermIndex entry = log.getTermIndex(snapshot.index());
    if (entry != null && entry.getTerm() != snapshot.term()) {
      guard.truncate(snapshot.index());
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
