package io.baton.coordinator.raft;

import com.google.common.base.Throwables;
import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.service.SnapshotStore.Position;
import io.baton.internal.v1.AdmitReply;
import io.baton.internal.v1.AdmitRequest;
import io.baton.internal.v1.DescribeRequest;
import io.baton.internal.v1.Description;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.CRC32C;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A client for the peer service of one other coordinator. Every call blocks and has a timeout.
 */
final class PeerClient {
  private static final int ANSWER_SECONDS = 2;

  /**
   * The timeout between two chunks of a snapshot. The transfer as a whole has no time limit.
   */
  private static final long SILENT_MILLIS = TimeUnit.SECONDS.toMillis(60);

  /**
   * The timeout for the first chunk. The sender may be serving other peers, and verifies the whole snapshot before sending it.
   */
  private static final long PREPARING_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private final String clusterName;
  private final PeerBlockingStub stub;

  PeerClient(String clusterName, PeerBlockingStub stub) {
    this.clusterName = clusterName;
    this.stub = stub;
  }

  Description describe(String about) throws IOException {
    try {
      return answering().describe(DescribeRequest.newBuilder().setAbout(about).build());
    } catch (StatusRuntimeException e) {
      throw failed(e.getStatus(), e);
    }
  }

  /**
   * Queries whether the peer also sees the given coordinator as down, with a timeout of {@code millis}.
   */
  Testimony testify(String about, long millis) throws IOException {
    try {
      return stub.withDeadlineAfter(millis, TimeUnit.MILLISECONDS)
          .testify(TestifyRequest.newBuilder().setAbout(about).build());
    } catch (StatusRuntimeException e) {
      throw failed(e.getStatus(), e);
    }
  }

  void admit(String coordinator, String directory, String group) throws IOException {
    try {
      AdmitReply unused =
          answering()
              .admit(
                  AdmitRequest.newBuilder()
                      .setClusterName(clusterName)
                      .setCoordinator(coordinator)
                      .setDirectory(directory)
                      .setGroup(group)
                      .build());
    } catch (StatusRuntimeException e) {
      throw failed(e.getStatus(), e);
    }
  }

  /**
   * Fetches the peer's newest snapshot and stores it durably. Fails if chunks stop arriving.
   */
  Position fetchSnapshot(String group, SnapshotStore into) throws IOException {
    return fetchSnapshot(group, into, PREPARING_MILLIS, SILENT_MILLIS);
  }

  Position fetchSnapshot(String group, SnapshotStore into, long preparingMillis, long silentMillis)
      throws IOException {
    FetchSnapshotRequest request = FetchSnapshotRequest.newBuilder().setGroup(group).build();
    BlockingClientCall<?, SnapshotChunk> chunks =
        PeerGrpc.newBlockingV2Stub(stub.getChannel()).fetchSnapshot(request);
    try {
      SnapshotChunk first = next(chunks, preparingMillis);
      return receive(first, () -> next(chunks, silentMillis), into);
    } finally {
      chunks.cancel("snapshot transfer closed by the receiver", null);
    }
  }

  interface Chunks {
    SnapshotChunk next() throws IOException;
  }

  static Position receive(SnapshotChunk first, Chunks chunks, SnapshotStore into)
      throws IOException {
    SnapshotChunk chunk = first;
    Position position = new Position(chunk.getTerm(), chunk.getIndex());
    try (SnapshotStore.Incoming incoming = into.receive(position)) {
      CRC32C sum = new CRC32C();
      while (true) {
        sum.update(chunk.getData().asReadOnlyByteBuffer());
        incoming.append(chunk.getFile(), chunk.getData().asReadOnlyByteBuffer());
        if (chunk.getLastOfFile()) {
          check(chunk, sum);
        }
        if (chunk.getLast()) {
          incoming.publish();
          return position;
        }
        chunk = chunks.next();
      }
    }
  }

  private static SnapshotChunk next(BlockingClientCall<?, SnapshotChunk> chunks, long silentMillis)
      throws IOException {
    try {
      SnapshotChunk chunk = chunks.read(silentMillis, TimeUnit.MILLISECONDS);
      if (chunk == null) {
        throw new IOException("the snapshot stream ended before the last chunk");
      }
      return chunk;
    } catch (TimeoutException e) {
      throw new IOException("no snapshot data received for " + silentMillis + " ms", e);
    } catch (StatusException e) {
      throw failed(e.getStatus(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static void check(SnapshotChunk chunk, CRC32C sum) throws IOException {
    if (chunk.getCrc32C() != (int) sum.getValue()) {
      throw new IOException("checksum mismatch in received snapshot file " + chunk.getFile());
    }
    sum.reset();
  }

  /**
   * Converts a gRPC status to an exception with a readable message. The message omits the status's cause, which may be a whole stack trace.
   */
  private static IOException failed(Status status, Exception e) {
    String said = status.getDescription();
    return new IOException(
        status.getCode() + (said == null ? "" : ": " + said) + ofTls(status.getCause()), e);
  }

  /**
   * Returns the root cause of a TLS error, which gRPC reports only as "io exception".
   */
  private static String ofTls(@Nullable Throwable cause) {
    return cause instanceof SSLException
        ? " (" + Throwables.getRootCause(cause).getMessage() + ")"
        : "";
  }

  private PeerBlockingStub answering() {
    return stub.withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS);
  }
}
