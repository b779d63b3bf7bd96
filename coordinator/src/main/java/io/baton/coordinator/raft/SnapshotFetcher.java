package io.baton.coordinator.raft;

import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.service.SnapshotStore.Position;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a snapshot from the leader through the peer service. A failed attempt is not fatal,
 * because the leader repeats its install notification.
 */
final class SnapshotFetcher implements RatisStateMachine.SnapshotSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);

  private final String group;
  private final SnapshotStore snapshots;
  private final PeerClients peers;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("raft-fetch"));

  SnapshotFetcher(String group, SnapshotStore snapshots, PeerClients peers) {
    this.group = group;
    this.snapshots = snapshots;
    this.peers = peers;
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
    return position;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
