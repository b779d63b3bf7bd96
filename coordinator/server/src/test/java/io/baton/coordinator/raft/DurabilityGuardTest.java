package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.durability.CommitIndexFile;
import io.baton.coordinator.raft.durability.ConfigurationListener;
import io.baton.coordinator.raft.durability.DurabilityGuard;
import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one follower and acts as its leader by sending it AppendEntries requests. */
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
class DurabilityGuardTest {
  private static final RaftPeerId LEADER = RaftPeerId.valueOf("n9");
  private static final long CONFIGURATION_INDEX = 3;

  @TempDir Path root;
  private TestCluster cluster;
  private RaftServer.Division division;
  private TestNode node;
  private RaftServer server;
  private volatile CompletableFuture<?> disk = CompletableFuture.completedFuture(null);
  private long lastCallId;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestCluster(root, TestCluster.tiny());
    cluster.configure("n1");
    startFollower();
  }

  private void startFollower() throws IOException {
    node = cluster.startWithoutElectionTimeout("n1");
    await().atMost(TestCluster.TIMEOUT).until(node::isStarted);
    division = node.log.division();
    DurabilityGuard guard =
        new DurabilityGuard(
            node.config, node.directory.marker(), () -> division, ConfigurationListener.NONE);
    server = guard.wrap(division.getRaftServer());
  }

  @AfterEach
  void stop() throws Exception {
    disk.complete(null);
    cluster.close();
  }

  @Test
  void keepsTheVotersWhenOlderEntriesAreResent() throws Exception {
    assertThat(send(entries(1, 0, 4)).getMatchIndex()).isEqualTo(4);
    assertThat(voters()).containsExactly("n1", "n2");

    AppendEntriesReplyProto again = send(entries(1, 1, 2));

    assertThat(again.getResult()).isEqualTo(AppendResult.SUCCESS);
    assertThat(again.getMatchIndex()).isEqualTo(2);
    assertThat(again.getNextIndex()).isEqualTo(3);
    assertThat(again.getIsHearbeat()).isFalse();
    assertThat(voters()).containsExactly("n1", "n2");
  }

  @Test
  void appendsTheNewEntriesOfAnOverlappingRequest() throws Exception {
    send(entries(1, 0, 4));

    assertThat(send(entries(1, 2, 6)).getMatchIndex()).isEqualTo(6);
    assertThat(division.getRaftLog().getLastEntryTermIndex()).isEqualTo(TermIndex.valueOf(1, 6));
    assertThat(voters()).containsExactly("n1", "n2");
  }

  @Test
  void truncatesEntriesThatANewLeaderOverwrites() throws Exception {
    send(entries(1, 0, 4));

    List<LogEntryProto> others = new ArrayList<>(entries(1, 1, 1));
    others.addAll(entries(2, 2, 2));

    send(others);

    assertThat(division.getRaftLog().getLastEntryTermIndex()).isEqualTo(TermIndex.valueOf(2, 2));
    assertThat(voters()).containsExactly("n1");
  }

  @Test
  void neitherAcknowledgesNorCommitsEntriesThatWaitBehindATruncation() throws Exception {
    send(entries(1, 0, 6));
    stallDisk();
    var first = server.appendEntriesAsync(request(entries(2, 5, 5)).build());
    var resent = server.appendEntriesAsync(request(entries(2, 5, 5)).build());

    commit(2, 5);

    assertThat(division.getRaftLog().getLastCommittedIndex()).isEqualTo(4);
    assertThat(resent).isNotDone();
    disk.complete(null);
    assertThat(first.get(30, TimeUnit.SECONDS).getMatchIndex()).isEqualTo(5);
    assertThat(resent.get(30, TimeUnit.SECONDS).getMatchIndex()).isEqualTo(5);
  }

  @Test
  void aHeartbeatThatNamesNoEntryCommitsNothing() throws Exception {
    send(entries(1, 0, 0));

    server
        .appendEntriesAsync(request(entries(2, 0, 0)).clearEntries().setLeaderCommit(9).build())
        .join();

    assertThat(division.getRaftLog().getLastCommittedIndex()).isEqualTo(-1);
  }

  @Test
  void haltsInsteadOfAcknowledgingEntriesOfATermThatItFailedToStore() throws Exception {
    send(entries(1, 0, 4));
    Files.createDirectory(
        division
            .getRaftStorage()
            .getStorageDir()
            .getCurrentDir()
            .toPath()
            .resolve("raft-meta.tmp"));
    assertThatThrownBy(() -> commit(2, 4)).hasRootCauseInstanceOf(IOException.class);

    assertThatThrownBy(() -> send(entries(2, 5, 5))).hasStackTraceContaining("raft-meta.tmp");
    assertThat(node.faults).isNotEmpty();
  }

  @Test
  void aRestartCommitsNothingIfTheLogHasAnotherEntryAtTheSavedIndex() throws Exception {
    send(entries(1, 0, 4));
    cluster.stop("n1");
    Files.write(
        cluster.directory("n1").resolve("committed"),
        CommitIndexFile.encode(
            division.getGroup().getGroupId().getUuid(), TermIndex.valueOf(2, 4)));

    startFollower();

    assertThat(division.getRaftLog().getLastCommittedIndex()).isLessThan(1);
  }

  @Test
  void doesNotStartWithoutAnEntryThatItAcknowledgedButNeverSawCommitted() throws Exception {
    send(entries(1, 0, 4));
    Path segment =
        division
            .getRaftStorage()
            .getStorageDir()
            .getCurrentDir()
            .toPath()
            .resolve("log_inprogress_0");
    cluster.stop("n1");
    byte[] bytes = Files.readAllBytes(segment);
    Files.write(segment, Arrays.copyOf(bytes, bytes.length - 2));

    TestNode damaged = cluster.startWithoutElectionTimeout("n1");

    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> damaged.isStarted() || damaged.startupFailure() != null);
    assertThat(damaged.startupFailure()).hasMessageContaining("up to entry 4");
  }

  @Test
  void startsAfterATruncationThatNoWriteHasFollowed() throws Exception {
    send(entries(1, 0, 6));
    division.getRaftLog().truncate(5).join();
    cluster.stop("n1");

    startFollower();

    assertThat(division.getRaftLog().getNextIndex()).isEqualTo(5);
  }

  /** Blocks Ratis's log writer, by running on its thread when a write completes. */
  private void stallDisk() {
    disk = new CompletableFuture<>();
    Thread test = Thread.currentThread();
    RaftLog log = division.getRaftLog();
    CompletableFuture<Boolean> stalled;
    do {
      CompletableFuture<Boolean> onWriter = new CompletableFuture<>();
      stalled = onWriter;
      var _ =
          log.appendEntry(entries(1, log.getNextIndex(), log.getNextIndex()).get(0))
              .thenRun(() -> {
                onWriter.complete(!Thread.currentThread().equals(test));
                if (onWriter.join()) {
                  disk.join();
                }
              });
    } while (!stalled.join());
  }

  /** Sends a heartbeat that commits the given entry. */
  private void commit(long term, long index) throws Exception {
    server
        .appendEntriesAsync(
            request(entries(term, index, index))
                .clearEntries()
                .setPreviousLog(TermIndex.valueOf(term, index).toProto())
                .setLeaderCommit(index)
                .build())
        .get(30, TimeUnit.SECONDS);
  }

  private List<String> voters() {
    return division.getRaftConf().getCurrentPeers().stream()
        .map(peer -> peer.getId().toString())
        .sorted()
        .toList();
  }

  /**
   * Returns the entries from {@code first} to {@code last}, inclusive. The entry at {@code
   * CONFIGURATION_INDEX} adds a voter.
   */
  private static List<LogEntryProto> entries(long term, long first, long last) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(index -> LogEntryProto.newBuilder().setTerm(term).setIndex(index))
        .map(entry ->
            entry.getIndex() == CONFIGURATION_INDEX
                ? entry.setConfigurationEntry(
                    RaftConfigurationProto.newBuilder().addPeers(peer("n1")).addPeers(peer("n2")))
                : entry.setMetadataEntry(MetadataProto.getDefaultInstance()))
        .map(LogEntryProto.Builder::build)
        .toList();
  }

  private static RaftPeerProto peer(String id) {
    return RaftPeerProto.newBuilder()
        .setId(RaftPeerId.valueOf(id).toByteString())
        .setAddress("127.0.0.1:1")
        .build();
  }

  private AppendEntriesReplyProto send(List<LogEntryProto> entries) throws Exception {
    return server.appendEntriesAsync(request(entries).build()).get(30, TimeUnit.SECONDS);
  }

  private AppendEntriesRequestProto.Builder request(List<LogEntryProto> entries) {
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder()
                    .setRequestorId(LEADER.toByteString())
                    .setReplyId(division.getId().toByteString())
                    .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(division.getGroup().getGroupId()))
                    .setCallId(++lastCallId))
            .setLeaderTerm(entries.get(entries.size() - 1).getTerm())
            .setLeaderCommit(-1)
            .addAllEntries(entries);
    if (entries.get(0).getIndex() > 0) {
      request.setPreviousLog(TermIndex.valueOf(1, entries.get(0).getIndex() - 1).toProto());
    }
    return request;
  }
}
