package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one follower and acts as its leader by sending it AppendEntries requests. */
class DuplicateEntryFilterTest {
  private static final RaftPeerId LEADER = RaftPeerId.valueOf("n9");
  private static final long CONFIGURATION_INDEX = 3;

  @TempDir Path root;
  private TestCluster cluster;
  private RaftServer.Division division;
  private RaftServer server;
  private long lastCallId;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestCluster(root, TestCluster.tiny());
    cluster.configure("n1");
    TestNode node = cluster.startWithoutElectionTimeout("n1");
    await().atMost(TestCluster.TIMEOUT).until(node::isStarted);
    division = node.log.division();
    server = DuplicateEntryFilter.wrap(division.getRaftServer());
  }

  @AfterEach
  void stop() throws Exception {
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
        .map(
            entry ->
                entry.getIndex() == CONFIGURATION_INDEX
                    ? entry.setConfigurationEntry(
                        RaftConfigurationProto.newBuilder()
                            .addPeers(peer("n1"))
                            .addPeers(peer("n2")))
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
            .addAllEntries(entries);
    if (entries.get(0).getIndex() > 0) {
      request.setPreviousLog(TermIndex.valueOf(1, entries.get(0).getIndex() - 1).toProto());
    }
    return server.appendEntriesAsync(request.build()).get(30, TimeUnit.SECONDS);
  }
}
