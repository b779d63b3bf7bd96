package io.baton.coordinator.raft.extension;

import com.google.protobuf.ByteString;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.raft.VoterId;
import io.baton.coordinator.raft.durability.ConfigurationListener;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.service.extension.ExtensionVoter;
import io.baton.coordinator.service.extension.VoterPort;
import io.baton.coordinator.service.extension.VoterRequest;
import io.baton.coordinator.service.extension.Voters;
import io.baton.internal.v1.ExtensionVotesGrpc;
import io.baton.internal.v1.VoteRequest;
import io.baton.internal.v1.VoteResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Runs this coordinator's {@link ExtensionVoter} beside Ratis, and serves it to the other
 * coordinators. It reads only values that Ratis publishes without its server lock. Thread-safe.
 *
 * <p>Votes take two paths. The Raft port is open whenever the log commits, so a failover needs
 * nothing else. The API port shares no thread with Ratis, so a stalled disk cannot delay an
 * extension there.
 */
public final class RatisVoter extends ExtensionVotesGrpc.ExtensionVotesImplBase
    implements VoterPort, ConfigurationListener {
  private final PeerClients peers;
  private final Executor core;
  private final ExtensionVoter voter;
  private volatile Function<RaftPeer, String> raftAddresses = RaftPeer::getAddress;
  private volatile RaftServer.@Nullable Division division;

  public RatisVoter(PeerClients peers, Executor core, Ticker ticker) {
    this.peers = peers;
    this.core = core;
    this.voter = new ExtensionVoter(this, ticker);
  }

  public ExtensionVoter voter() {
    return voter;
  }

  /** Starts voting, also on the Raft port. Ratis must have recovered its log. */
  public void start(RatisLog ratis) {
    RaftServer.Division started = ratis.division();
    RaftLog log = started.getRaftLog();
    voter.start(Math.max(log.getNextIndex() - 1, log.getSnapshotIndex()));
    raftAddresses = ratis.raftAddresses();
    division = started;
    ratis
        .services()
        .serve(ExtensionVotesGrpc.getVoteMethod(), ServerCalls.asyncUnaryCall(this::vote));
  }

  @Override
  public void vote(VoteRequest request, StreamObserver<VoteResponse> out) {
    if (!request.getVoter().equals(self())) {
      // A refusal could overtake the real voter's response on the other path.
      out.onError(Status.NOT_FOUND.withDescription("another voter was addressed").asException());
      return;
    }
    BitSet agreed = voter.respond(request.getItemsList().stream().map(VoteCodec::decode).toList());
    out.onNext(
        VoteResponse.newBuilder().setAgreed(ByteString.copyFrom(agreed.toByteArray())).build());
    out.onCompleted();
  }

  @Override
  public void appending(LogEntryProto entry) {
    voter.onVotersAppended(entry.getIndex(), votersOf(entry));
  }

  @Override
  public void applied(LogEntryProto entry) {
    voter.onVotersApplied(entry.getIndex(), votersOf(entry));
  }

  private static Voters votersOf(LogEntryProto entry) {
    Function<RaftPeerProto, String> id = peer -> peer.getId().toStringUtf8();
    return Voters.of(
        entry.getConfigurationEntry().getPeersList().stream().map(id).toList(),
        entry.getConfigurationEntry().getOldPeersList().stream().map(id).toList());
  }

  @Override
  public String self() {
    RaftServer.Division started = division;
    return started == null ? "" : started.getId().toString();
  }

  @Override
  public String nameOf(String id) {
    return VoterId.parse(id).name();
  }

  @Override
  public Voters latest() {
    RaftServer.Division started = division;
    if (started == null) {
      return Voters.CHANGING;
    }
    RaftConfiguration latest = started.getRaftConf();
    return Voters.of(ids(latest.getCurrentPeers()), ids(latest.getPreviousPeers()));
  }

  private static List<String> ids(Collection<RaftPeer> voters) {
    return voters.stream().map(peer -> peer.getId().toString()).toList();
  }

  @Override
  public long flushedIndex() {
    RaftServer.Division started = division;
    return started == null ? RaftLog.INVALID_LOG_INDEX : started.getRaftLog().getFlushIndex();
  }

  @Override
  public void send(
      String id, List<? extends VoterRequest> requests, Consumer<@Nullable BitSet> onResponse) {
    RaftServer.Division started = division;
    RaftPeer peer = started == null ? null : started.getRaftConf().getPeer(RaftPeerId.valueOf(id));
    if (peer == null) {
      onResponse.accept(null);
      return;
    }
    VoteCall.send(
        List.of(
            peers.owner(nameOf(id), peer.getClientAddress()),
            peers.owner(raftAddresses.apply(peer))),
        VoteCodec.encode(id, requests),
        onResponse);
  }

  @Override
  public void runOnCore(Runnable task) {
    core.execute(task);
  }
}
