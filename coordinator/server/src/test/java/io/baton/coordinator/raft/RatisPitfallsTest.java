package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.durability.StorageListener;
import io.baton.coordinator.raft.durability.VoteFile;
import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.util.AutoCloseableLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests Baton's workarounds for Ratis's default behaviour. The manual lists the numbered pitfalls.
 */
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
class RatisPitfallsTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() {
    cluster = new TestCluster(root, TestCluster.tiny());
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  /** Ratis pitfall 6: by default, Ratis calls {@code System.exit} if it cannot bind its port. */
  @Test
  void aRaftPortInUseCausesADescriptiveBindException() throws Exception {
    RaftConfig.Addresses peer = TestCluster.newPeer("n1");
    int port = Integer.parseInt(peer.raftAddress().substring("127.0.0.1:".length()));
    try (ServerSocket occupant = new ServerSocket(port)) {
      cluster.orderBootstrap("n1");
      TestNode node = cluster.start(cluster.config("n1", List.of(peer)));

      await().atMost(TestCluster.TIMEOUT).until(() -> node.startupFailure() != null);
      assertThat(node.startupFailure())
          .isInstanceOf(BindException.class)
          .hasMessageContaining("the Raft port 127.0.0.1:" + occupant.getLocalPort())
          .hasMessageContaining("in use");
    }
  }

  /** Ratis pitfall 46: Ratis holds the log's lock while it waits for a thread that may need it. */
  @Test
  void aStopEndsTheCacheEvictionBeforeItLocksTheLog() throws Exception {
    cluster.bootstrap("n1");
    TestNode node = cluster.leader();
    RaftLogBase log = (RaftLogBase) node.log.division().getRaftLog();
    String name = node.log.division().getMemberId() + "-cacheEviction";
    Thread eviction =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().startsWith(name))
            .findAny()
            .orElseThrow();
    FutureTask<Void> stop =
        new FutureTask<>(() -> {
          cluster.stop("n1");
          return null;
        });

    try (AutoCloseableLock _ = log.writeLock()) {
      Thread.ofPlatform().start(stop);
      assertThat(eviction.join(TestCluster.TIMEOUT)).as("the eviction thread has ended").isTrue();
    } finally {
      stop.get();
    }
  }

  @Test
  void thesePrivateFieldsOfRatisAreTheOnlyOnesInUse() {
    assertThat(RatisField.values())
        .extracting(field -> field.field().getName())
        .containsExactly(
            "divisionProperties",
            "firstElectionSinceStartup",
            "createProxy",
            "channel",
            "hbChannel",
            "cacheEviction");
  }

  /** Ratis pitfall 39: both writes wait for a stalled disk, and the candidate's ends first. */
  @Test
  void aCandidateThatRenamesTheVoteFileFirstDoesNotStopTheCoordinator() throws IOException {
    RaftPeerId self = RaftPeerId.valueOf("n1");
    RaftStorageMetadataFile file =
        new RaftStorageMetadataFile() {
          private RaftStorageMetadata stored = RaftStorageMetadata.valueOf(1, self);

          @Override
          public RaftStorageMetadata getMetadata() {
            return stored;
          }

          @Override
          public void persist(RaftStorageMetadata next) throws IOException {
            if (stored.getTerm() == 1) {
              stored = RaftStorageMetadata.valueOf(2, self);
              throw new NoSuchFileException("raft-meta.tmp");
            }
            stored = next;
          }
        };

    VoteFile.raiseTerm(file, RaftStorageMetadata.valueOf(3, self));

    assertThat(file.getMetadata().getTerm()).isEqualTo(3);
  }

  /** Ratis pitfall 41: as a later leader, the coordinator would send those entries to followers. */
  @Test
  void aSnapshotRemovesAllUncommittedEntriesThatItContradicts() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    cluster.createGroups("before-", 1);
    cluster.awaitEqualStates();
    cluster.stop("n2");
    cluster.stop("n3");
    RaftServer.Division alone = cluster.nodes.get("n1").log.division();
    await().atMost(TestCluster.TIMEOUT).until(() -> !alone.getInfo().isLeader());
    TermIndex last = alone.getRaftLog().getLastEntryTermIndex();
    List<LogEntryProto> uncommitted =
        LongStream.rangeClosed(1, 1_000)
            .mapToObj(i ->
                LogEntryProto.newBuilder()
                    .setTerm(last.getTerm())
                    .setIndex(last.getIndex() + i)
                    .setMetadataEntry(MetadataProto.getDefaultInstance())
                    .build())
            .toList();
    alone.getRaftLog().append(uncommitted).forEach(CompletableFuture::join);
    cluster.stop("n1");
    cluster.start("n2");
    cluster.start("n3");
    cluster.createGroups("after-", 450);
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> {
          cluster.leader().proposeRound(List.of(), List.of());
          return cluster.nodes.values().stream()
              .allMatch(
                  node -> node.log.division().getRaftLog().getStartIndex() > last.getIndex() + 1);
        });

    TestNode returned = cluster.start("n1");
    cluster.createGroups("last-", 1);
    cluster.awaitEqualStates();

    assertThat(
            uncommitted.stream()
                .map(TermIndex::valueOf)
                .filter(returned.log.division().getRaftLog()::contains))
        .isEmpty();
    assertThat(returned.faults).isEmpty();
  }

  /** Ratis pitfall 42: the leader has no entry to name as the predecessor of its first one. */
  @Test
  void aFollowerWhoseSnapshotEndsJustBeforeTheLeadersLogCatchesUp() throws Exception {
    // Only the test takes snapshots and purges. Every entry has a segment of its own.
    cluster =
        new TestCluster(
            root,
            new RaftConfig.Retention(
                1_000_000, Duration.ofHours(1), 1L << 40, 1_000_000, 16, true));
    cluster.bootstrap("n1", "n2", "n3");
    cluster.createGroups("before-", 130);
    cluster.awaitEqualStates();
    TestNode follower = cluster.follower();
    long end = follower.takeSnapshot().index();
    cluster.stop(follower.config.self());
    cluster.createGroups("after-", 3);
    cluster.awaitEqualStates();
    for (TestNode node : cluster.nodes.values()) {
      node.takeSnapshot();
      node.log.division().getRaftLog().purge(end).join();
      assertThat(node.log.division().getRaftLog().getStartIndex()).isEqualTo(end + 1);
    }

    cluster.start(follower.config.self());

    cluster.awaitEqualStates();
  }

  /**
   * Ratis pitfall 18: Ratis triggers snapshots only by entry count, so Baton adds a time trigger.
   */
  @Test
  void aSnapshotIsTakenAfterSomeTime() throws Exception {
    cluster =
        new TestCluster(
            root,
            new RaftConfig.Retention(
                1_000_000, Duration.ofSeconds(1), 1L << 40, 0, 16 << 10, true));
    cluster.bootstrap("n1");
    cluster.createGroups("g-", 2);

    cluster.awaitSnapshot(cluster.leader(), 1);
  }

  /**
   * Ratis pitfall 18: Ratis triggers snapshots only by entry count, so Baton adds a size trigger.
   */
  @Test
  void aSnapshotIsTakenWhenTheLogHasGrown() throws Exception {
    cluster =
        new TestCluster(
            root,
            new RaftConfig.Retention(1_000_000, Duration.ofHours(1), 64 << 10, 0, 16 << 10, true));
    cluster.bootstrap("n1");
    cluster.createGroups("g-", 2_000);

    cluster.awaitSnapshot(cluster.leader(), 1);
  }

  /**
   * Ratis pitfall 21: by default, anyone who can reach the Raft port can write entries or delete
   * the Raft group.
   */
  @Test
  void theRaftPortRejectsRatisClientAndAdminCalls() throws Exception {
    cluster.bootstrap("n1");
    ManagedChannel channel =
        ManagedChannelBuilder.forTarget(cluster.leader().config.coordinators().get(0).raftAddress())
            .usePlaintext()
            .build();
    try {
      for (String method :
          new String[] {
            "ratis.grpc.AdminProtocolService/groupManagement",
            "ratis.grpc.RaftClientProtocolService/unordered"
          }) {
        assertThatThrownBy(() -> call(channel, method))
            .isInstanceOfSatisfying(
                StatusRuntimeException.class,
                e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED));
      }
    } finally {
      channel.shutdownNow();
    }
  }

  /**
   * Ratis pitfall 5: Ratis can close itself after an error. The process must then halt, because it
   * can no longer serve.
   */
  @Test
  void anUnexpectedRatisShutdownIsFatal() throws Exception {
    cluster.bootstrap("n1");
    TestNode node = cluster.leader();
    List<String> faults = new ArrayList<>();
    RatisStateMachine machine =
        new RatisStateMachine(
            node.replica,
            node.store,
            (leader, minIndex) -> new CompletableFuture<>(),
            firstInLog -> true,
            new StorageListener() {},
            Runnable::run,
            (message, cause) -> {
              faults.add(message);
              return new IllegalStateException(message, cause);
            });

    assertThatThrownBy(machine::close).hasMessageContaining("closed its division");
    assertThatThrownBy(() -> machine.notifyLogFailed(new IOException("no space"), null))
        .hasMessageContaining("failed to write the log");
    assertThatThrownBy(() -> machine.notifyServerShutdown(RoleInfoProto.getDefaultInstance(), true))
        .hasMessageContaining("shut down");
    assertThat(faults).hasSize(3);

    machine.expectClose();
    machine.notifyServerShutdown(RoleInfoProto.getDefaultInstance(), true);
    machine.close();
    assertThat(faults).hasSize(3);
  }

  private static void call(ManagedChannel channel, String method) {
    MethodDescriptor<byte[], byte[]> descriptor =
        MethodDescriptor.<byte[], byte[]>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(method)
            .setRequestMarshaller(new Bytes())
            .setResponseMarshaller(new Bytes())
            .build();
    var _ = ClientCalls.blockingUnaryCall(channel, descriptor, CallOptions.DEFAULT, new byte[0]);
  }

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
