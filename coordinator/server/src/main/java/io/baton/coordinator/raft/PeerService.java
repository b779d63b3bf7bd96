package io.baton.coordinator.raft;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.raft.digest.StateComparison;
import io.baton.coordinator.raft.fitness.ConditionExchange;
import io.baton.coordinator.raft.fitness.FitnessCodec;
import io.baton.coordinator.raft.voters.BootstrapPolicy;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.internal.v1.AdmitReply;
import io.baton.internal.v1.AdmitRequest;
import io.baton.internal.v1.DescribeRequest;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.DigestReport;
import io.baton.internal.v1.FetchSnapshotRequest;
import io.baton.internal.v1.PeerGrpc;
import io.baton.internal.v1.SnapshotChunk;
import io.baton.internal.v1.TestifyRequest;
import io.baton.internal.v1.Testimony;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * The gRPC service for requests between coordinators that are not part of Raft. It is served on the
 * API port from the beginning of startup, because a coordinator that is waiting to bootstrap must
 * be able to describe itself. Snapshots are sent on dedicated threads, which block if the receiver
 * is slow. Thread-safe.
 */
public final class PeerService extends PeerGrpc.PeerImplBase {
  /** The error for adding a coordinator that has already bootstrapped or joined another cluster. */
  public static final String ANOTHER_CLUSTER =
      "belongs to another cluster; move the contents of its data directory elsewhere first";

  private static final int SENDERS = 2;
  private static final int MAX_QUEUED_SENDS = 4;
  private static final int CHUNK_BYTES = 64 << 10;

  private final RaftConfig config;
  private final DataDirectory directory;
  private final SnapshotStore snapshots;
  private final TrustSettings trust;
  private final long startedNanos = System.nanoTime();
  private final CompletableFuture<Void> admitted = new CompletableFuture<>();
  private final Executor senders =
      new ThreadPoolExecutor(
          SENDERS,
          SENDERS,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_QUEUED_SENDS),
          DaemonThreads.named("raft-send"));
  private volatile ConditionExchange conditions = ConditionExchange.NONE;
  private volatile CoordinatorRegistry registry = CoordinatorRegistry.NONE;
  private volatile Function<String, Testimony> peerDownCheck =
      peerId -> Testimony.getDefaultInstance();
  private volatile UnaryOperator<DigestReport> digests =
      caller -> DigestReport.getDefaultInstance();

  /**
   * Creates the service. It has no access to the applied state until {@link #setRegistry} is
   * called.
   */
  public PeerService(
      RaftConfig config, DataDirectory directory, SnapshotStore snapshots, TrustSettings trust) {
    this.trust = trust;
    this.config = config;
    this.directory = directory;
    this.snapshots = snapshots;
  }

  /** Sets the registry that {@link #describe} reads from the replicated state. */
  public void setRegistry(CoordinatorRegistry source) {
    registry = source;
  }

  /** Sets the source of the condition that {@link #describe} reports. */
  public void setConditions(ConditionExchange exchange) {
    conditions = exchange;
  }

  /**
   * Sets the function that checks, on behalf of a peer, whether a coordinator's process is down.
   */
  public void setPeerDownCheck(Function<String, Testimony> check) {
    peerDownCheck = check;
  }

  /** Sets the comparison that responds to {@link #exchangeDigests}. The log must be started. */
  public void setStateComparison(StateComparison comparison) {
    digests = caller -> PeerDigests.encode(comparison.respond(PeerDigests.decode(caller)));
  }

  @Override
  public void exchangeDigests(DigestReport request, StreamObserver<DigestReport> observer) {
    observer.onNext(digests.apply(request));
    observer.onCompleted();
  }

  /**
   * Handles a liveness probe on behalf of a peer. The response reports whether the process of the
   * coordinator that the request names appears to have exited.
   */
  @Override
  public void testify(TestifyRequest request, StreamObserver<Testimony> observer) {
    String suspectId = request.getAbout();
    observer.onNext(peerDownCheck.apply(suspectId));
    observer.onCompleted();
  }

  /**
   * Returns a future that completes when the leader has admitted this coordinator to the cluster.
   */
  public CompletableFuture<Void> admitted() {
    return admitted;
  }

  @Override
  public void describe(DescribeRequest request, StreamObserver<Description> observer) {
    if (request.getConditionsCount() > 0) {
      conditions.onLeaderReports(
          request.getConditionsList().stream().map(ByteString::toByteArray).toList());
    }
    var _ =
        registry
            .lookUp(request.getAbout())
            .whenComplete((entry, failure) -> {
              if (failure != null) {
                observer.onError(
                    Status.UNAVAILABLE
                        .withDescription("cannot read the cluster state at the moment")
                        .withCause(failure)
                        .asRuntimeException());
                return;
              }
              observer.onNext(description(entry));
              observer.onCompleted();
            });
  }

  private Description description(CoordinatorRegistry.Entry entry) {
    Description.Builder description = BootstrapPolicy.describe(config, directory.marker());
    description
        .setClusterId(entry.clusterId())
        .setRevision(entry.revision())
        .setUptimeMillis(1 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos))
        .setRequiresTls(trust.requiresAuthentication())
        .setBackup(directory.restoredFrom())
        .setCondition(ByteString.copyFrom(conditions.ownReport()));
    FitnessCodec.encode(conditions.diskFitness(), description);
    Optional<CoordinatorInfo> registered = entry.coordinator();
    if (registered.isPresent()) {
      description
          .setRegisteredDirectory(registered.get().directory())
          .setRegisteredGeneration(registered.get().generation())
          .setRetired(registered.get().retired());
    }
    return description.build();
  }

  @Override
  public void admit(AdmitRequest request, StreamObserver<AdmitReply> observer) {
    try {
      admit(request);
      observer.onNext(AdmitReply.getDefaultInstance());
      observer.onCompleted();
    } catch (StatusRuntimeException e) {
      observer.onError(e);
    } catch (IOException e) {
      observer.onError(Status.INTERNAL.withDescription(e.toString()).asRuntimeException());
    }
  }

  /**
   * Assigns this directory to the leader's Raft group. The assignment is durable before the
   * response is sent.
   */
  private synchronized void admit(AdmitRequest request) throws IOException {
    DirectoryMarker marker = directory.marker();
    if (!request.getClusterName().equals(config.clusterName())) {
      throw Status.FAILED_PRECONDITION
          .withDescription("this coordinator belongs to cluster " + config.clusterName())
          .asRuntimeException();
    }
    if (!request.getCoordinator().equals(marker.coordinator())
        || !request.getDirectory().equals(marker.directory())) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "this is coordinator "
                  + marker.coordinator()
                  + " with directory "
                  + marker.directory())
          .asRuntimeException();
    }
    if (marker.phase() == DirectoryMarker.Phase.EMPTY && directory.restoredFrom().isEmpty()) {
      directory.joinGroup(group(request), request.getGeneration());
    } else if (!marker.group().equals(request.getGroup())) {
      throw Status.FAILED_PRECONDITION
          .withDescription(marker.coordinator() + " " + ANOTHER_CLUSTER)
          .asRuntimeException();
    } else if (marker.generation() != request.getGeneration()) {
      throw Status.FAILED_PRECONDITION
          .withDescription("the directory was admitted with generation " + marker.generation())
          .asRuntimeException();
    }
    admitted.complete(null);
  }

  private static UUID group(AdmitRequest request) {
    try {
      return UUID.fromString(request.getGroup());
    } catch (IllegalArgumentException e) {
      throw Status.INVALID_ARGUMENT
          .withDescription("group: not a UUID: " + request.getGroup())
          .withCause(e)
          .asRuntimeException();
    }
  }

  @Override
  public void fetchSnapshot(FetchSnapshotRequest request, StreamObserver<SnapshotChunk> observer) {
    // gRPC allows the ready and cancel handlers to be set only until this method returns.
    SnapshotSender sender = new SnapshotSender((ServerCallStreamObserver<SnapshotChunk>) observer);
    try {
      requireGroup(request.getGroup());
      senders.execute(() -> sendNewest(sender, observer));
    } catch (StatusRuntimeException e) {
      observer.onError(e);
    } catch (RejectedExecutionException e) {
      observer.onError(
          Status.RESOURCE_EXHAUSTED
              .withDescription("too many snapshot transfers in progress; retry later")
              .asRuntimeException());
    }
  }

  private void sendNewest(SnapshotSender sender, StreamObserver<SnapshotChunk> observer) {
    if (sender.isCancelled()) {
      return;
    }
    try {
      Optional<SnapshotStore.Outgoing> newest = snapshots.openNewest();
      if (newest.isEmpty()) {
        throw Status.NOT_FOUND
            .withDescription("no snapshot has been taken yet")
            .asRuntimeException();
      }
      try (SnapshotStore.Outgoing snapshot = newest.get()) {
        sender.send(snapshot);
      }
      observer.onCompleted();
    } catch (StatusRuntimeException e) {
      observer.onError(e);
    } catch (IOException e) {
      observer.onError(Status.INTERNAL.withDescription(e.toString()).asRuntimeException());
    }
  }

  private void requireGroup(String group) {
    if (group.isEmpty() || !group.equals(directory.marker().group())) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "this coordinator's log belongs to Raft group " + directory.marker().group())
          .asRuntimeException();
    }
  }

  /** Streams one snapshot, and blocks while the receiver is not ready. */
  private static final class SnapshotSender {
    private static final long READY_TIMEOUT_MILLIS = 60_000;

    private final ServerCallStreamObserver<SnapshotChunk> observer;
    private final Object readiness = new Object();

    SnapshotSender(ServerCallStreamObserver<SnapshotChunk> observer) {
      this.observer = observer;
      observer.setOnReadyHandler(this::wake);
      observer.setOnCancelHandler(this::wake);
    }

    private void wake() {
      synchronized (readiness) {
        readiness.notifyAll();
      }
    }

    /** Returns whether the receiver has cancelled the call. */
    boolean isCancelled() {
      return observer.isCancelled();
    }

    void send(SnapshotStore.Outgoing snapshot) throws IOException {
      var files = snapshot.files().iterator();
      while (files.hasNext()) {
        sendFile(snapshot, files.next(), !files.hasNext());
      }
    }

    private void sendFile(SnapshotStore.Outgoing snapshot, String name, boolean lastFile)
        throws IOException {
      ReadableByteChannel file = snapshot.file(name);
      CRC32C checksum = new CRC32C();
      ByteBuffer chunk = read(file);
      while (true) {
        ByteBuffer next = read(file);
        boolean last = !next.hasRemaining();
        checksum.update(chunk.duplicate());
        awaitReady();
        observer.onNext(chunk(snapshot.position(), name, chunk, last, checksum, last && lastFile));
        if (last) {
          return;
        }
        chunk = next;
      }
    }

    private static SnapshotChunk chunk(
        SnapshotStore.Position position,
        String name,
        ByteBuffer data,
        boolean lastOfFile,
        CRC32C checksum,
        boolean last) {
      ByteString bytes = UnsafeByteOperations.unsafeWrap(data);
      return SnapshotChunk.newBuilder()
          .setTerm(position.term())
          .setIndex(position.index())
          .setFile(name)
          .setData(bytes)
          .setLastOfFile(lastOfFile)
          .setCrc32C(lastOfFile ? (int) checksum.getValue() : 0)
          .setLast(last)
          .build();
    }

    private static ByteBuffer read(ReadableByteChannel file) throws IOException {
      ByteBuffer buffer = ByteBuffer.allocate(CHUNK_BYTES);
      int read = 0;
      while (buffer.hasRemaining() && read >= 0) {
        read = file.read(buffer);
      }
      return buffer.flip();
    }

    private void awaitReady() throws IOException {
      long deadline = System.nanoTime() + READY_TIMEOUT_MILLIS * 1_000_000;
      synchronized (readiness) {
        while (!observer.isReady()) {
          if (observer.isCancelled() || System.nanoTime() > deadline) {
            throw new IOException("the snapshot receiver has disconnected or stalled");
          }
          try {
            readiness.wait(100);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
          }
        }
      }
    }
  }
}
