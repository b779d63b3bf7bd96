package io.baton.coordinator.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.storage.RocksStore;
import io.baton.internal.v1.FetchSnapshotRequest;
import io.baton.internal.v1.PeerGrpc;
import io.baton.internal.v1.SnapshotChunk;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests snapshot transfers from a peer that is slow or has stalled. */
class PeerClientTest {
  private static final long FIRST_CHUNK_DELAY_MILLIS = 500;

  @TempDir Path directory;
  private final CompletableFuture<Boolean> waitedForFirstChunk = new CompletableFuture<>();
  private final CompletableFuture<Optional<Deadline>> deadline = new CompletableFuture<>();
  private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
  private Server server;
  private ManagedChannel channel;

  @BeforeEach
  void serve() throws IOException {
    server =
        Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
            .addService(new StallingPeer())
            .build()
            .start();
    channel =
        Grpc.newChannelBuilder("127.0.0.1:" + server.getPort(), InsecureChannelCredentials.create())
            .build();
  }

  @AfterEach
  void stop() throws InterruptedException {
    channel.shutdownNow();
    server.shutdownNow().awaitTermination();
  }

  @Test
  void aTransferHasAChunkTimeoutButNoOverallDeadline() throws Exception {
    PeerClient client = new PeerClient("test", new PeerChannel(channel, System::nanoTime));
    try (RocksStore store =
        new RocksStore(directory, Disks.UNLIMITED, IllegalStateException::new)) {
      await()
          .until(() -> {
            assertThatThrownBy(() -> client.fetchSnapshot("group", store, 60_000, 20))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no snapshot data received");
            return cancelled.isDone();
          });
      assertThat(waitedForFirstChunk).isCompletedWithValue(true);
      assertThat(store.newest()).isEmpty();
    }
    assertThat(deadline).isCompletedWithValue(Optional.empty());
  }

  /**
   * A peer that sends the first chunk after a delay longer than the chunk timeout, and then sends
   * nothing more.
   */
  private final class StallingPeer extends PeerGrpc.PeerImplBase {
    @Override
    public void fetchSnapshot(
        FetchSnapshotRequest request, StreamObserver<SnapshotChunk> responseObserver) {
      deadline.complete(Optional.ofNullable(Context.current().getDeadline()));
      ServerCallStreamObserver<SnapshotChunk> call =
          (ServerCallStreamObserver<SnapshotChunk>) responseObserver;
      call.setOnCancelHandler(() -> cancelled.complete(null));
      CompletableFuture.delayedExecutor(FIRST_CHUNK_DELAY_MILLIS, TimeUnit.MILLISECONDS)
          .execute(() -> {
            waitedForFirstChunk.complete(!call.isCancelled());
            call.onNext(
                SnapshotChunk.newBuilder().setTerm(1).setIndex(9).setFile("CURRENT").build());
          });
    }
  }
}
