package io.baton.coordinator.raft.peer;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import io.baton.internal.v1.AdmitRequest;
import io.baton.internal.v1.DescribeRequest;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.DigestReport;
import io.baton.internal.v1.FetchSnapshotRequest;
import io.baton.internal.v1.PeerGrpc;
import io.baton.internal.v1.PeerGrpc.PeerBlockingStub;
import io.baton.internal.v1.SnapshotChunk;
import io.baton.internal.v1.TestifyRequest;
import io.baton.internal.v1.Testimony;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.CRC32C;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A client for the peer service of one other coordinator. Every call blocks and has a timeout. */
public final class PeerClient {
  private static final int REQUEST_TIMEOUT_SECONDS = 2;

  /** The timeout between two chunks of a snapshot. The transfer as a whole has no time limit. */
  private static final long CHUNK_TIMEOUT_MILLIS = TimeUnit.SECONDS.toMillis(60);

  /**
   * The timeout for the first chunk. The sender may be serving other peers, and verifies the whole
   * snapshot before sending it.
   */
  private static final long FIRST_CHUNK_TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private final String clusterName;
  private final PeerChannel channel;
  private final PeerBlockingStub stub;

  PeerClient(String clusterName, PeerChannel channel) {
    this.clusterName = clusterName;
    this.channel = channel;
    this.stub = PeerGrpc.newBlockingStub(channel.forCall(null));
  }

  /**
   * Requests the peer's description, with one retry after a connection error. A connection to a
   * machine that has lost power and restarted looks open until the first request fails on it.
   */
  public Description describe(String coordinatorId) throws IOException {
    return describe(coordinatorId, List.of());
  }

  /**
   * Requests the peer's description, and passes on the coordinators' reports on their condition.
   */
  Description describe(String coordinatorId, List<byte[]> reports) throws IOException {
    DescribeRequest request =
        DescribeRequest.newBuilder()
            .setAbout(coordinatorId)
            .addAllConditions(reports.stream().map(ByteString::copyFrom).toList())
            .build();
    PeerBlockingStub withTimeout = stubWithTimeout();
    for (boolean retried = false; ; retried = true) {
      try {
        return withTimeout.describe(request);
      } catch (StatusRuntimeException e) {
        if (retried || e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
          throw toIoException(e.getStatus(), e);
        }
      }
      CountDownLatch reset = new CountDownLatch(1);
      channel.afterReset(reset::countDown);
      var _ =
          Uninterruptibles.awaitUninterruptibly(reset, REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }

  /**
   * Queries whether the peer also sees the given coordinator as down, with a timeout of {@code
   * millis}.
   */
  public Testimony checkPeerDown(String coordinatorId, long millis) throws IOException {
    try {
      return stub.withDeadlineAfter(millis, TimeUnit.MILLISECONDS)
          .testify(TestifyRequest.newBuilder().setAbout(coordinatorId).build());
    } catch (StatusRuntimeException e) {
      throw toIoException(e.getStatus(), e);
    }
  }

  /** Returns the peer's digests, or empty if it is unreachable. */
  public Optional<DigestReport> exchangeDigests(DigestReport own) {
    try {
      return Optional.of(stubWithTimeout().exchangeDigests(own));
    } catch (StatusRuntimeException unavailable) {
      return Optional.empty();
    }
  }

  public void admit(String coordinator, String directory, int generation, String group)
      throws IOException {
    try {
      var _ =
          stubWithTimeout()
              .admit(
                  AdmitRequest.newBuilder()
                      .setClusterName(clusterName)
                      .setCoordinator(coordinator)
                      .setDirectory(directory)
                      .setGeneration(generation)
                      .setGroup(group)
                      .build());
    } catch (StatusRuntimeException e) {
      throw toIoException(e.getStatus(), e);
    }
  }

  /** Fetches the peer's newest snapshot and stores it durably. Fails if chunks stop arriving. */
  public Position fetchSnapshot(String group, SnapshotStore store) throws IOException {
    return fetchSnapshot(group, store, FIRST_CHUNK_TIMEOUT_MILLIS, CHUNK_TIMEOUT_MILLIS);
  }

  Position fetchSnapshot(
      String group, SnapshotStore store, long firstChunkTimeoutMillis, long chunkTimeoutMillis)
      throws IOException {
    FetchSnapshotRequest request = FetchSnapshotRequest.newBuilder().setGroup(group).build();
    BlockingClientCall<?, SnapshotChunk> chunks =
        PeerGrpc.newBlockingV2Stub(stub.getChannel()).fetchSnapshot(request);
    try {
      SnapshotChunk first = next(chunks, firstChunkTimeoutMillis);
      return receive(first, () -> next(chunks, chunkTimeoutMillis), store);
    } finally {
      chunks.cancel("snapshot transfer closed by the receiver", null);
    }
  }

  public interface ChunkSource {
    SnapshotChunk next() throws IOException;
  }

  public static Position receive(SnapshotChunk first, ChunkSource chunks, SnapshotStore store)
      throws IOException {
    SnapshotChunk chunk = first;
    Position position = new Position(chunk.getTerm(), chunk.getIndex());
    try (SnapshotStore.Incoming incoming = store.receive(position)) {
      CRC32C checksum = new CRC32C();
      while (true) {
        checksum.update(chunk.getData().asReadOnlyByteBuffer());
        incoming.append(chunk.getFile(), chunk.getData().asReadOnlyByteBuffer());
        if (chunk.getLastOfFile()) {
          verifyChecksum(chunk, checksum);
        }
        if (chunk.getLast()) {
          incoming.publish();
          return position;
        }
        chunk = chunks.next();
      }
    }
  }

  private static SnapshotChunk next(
      BlockingClientCall<?, SnapshotChunk> chunks, long chunkTimeoutMillis) throws IOException {
    try {
      SnapshotChunk chunk = chunks.read(chunkTimeoutMillis, TimeUnit.MILLISECONDS);
      if (chunk == null) {
        throw new IOException("the snapshot stream ended before the last chunk");
      }
      return chunk;
    } catch (TimeoutException e) {
      throw new IOException("no snapshot data received for " + chunkTimeoutMillis + " ms", e);
    } catch (StatusException e) {
      throw toIoException(e.getStatus(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static void verifyChecksum(SnapshotChunk chunk, CRC32C checksum) throws IOException {
    if (chunk.getCrc32C() != (int) checksum.getValue()) {
      throw new IOException("checksum mismatch in received snapshot file " + chunk.getFile());
    }
    checksum.reset();
  }

  /**
   * Converts a gRPC status to an exception with a readable message. The message omits the status's
   * cause, which may be a whole stack trace.
   */
  private static IOException toIoException(Status status, Exception e) {
    String description = status.getDescription();
    return new IOException(
        status.getCode()
            + (description == null ? "" : ": " + description)
            + tlsDetail(status.getCause()),
        e);
  }

  /** Returns the root cause of a TLS error, which gRPC reports only as "io exception". */
  private static String tlsDetail(@Nullable Throwable cause) {
    return cause instanceof SSLException
        ? " (" + Throwables.getRootCause(cause).getMessage() + ")"
        : "";
  }

  private PeerBlockingStub stubWithTimeout() {
    return stub.withDeadlineAfter(REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }
}
