package io.baton.coordinator.raft;

import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.internal.v1.Testimony;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader is known to be dead, without waiting for the election
 * timeout. A leader counts as dead if its connections have closed and its host refuses new ones.
 *
 * <p>One coordinator's observation may be wrong, so a majority of the voters must confirm it. Raft
 * still grants votes by term and log, so a wrong conclusion costs only an unnecessary leader
 * change.
 *
 * <p>Only the coordinator with the best log starts. If the others followed it after a delay, they
 * would split the vote whenever its confirmations take longer than theirs.
 *
 * <p>A frozen leader is left to Ratis's timer, which can take two election timeouts. An exact timer
 * would also replace more leaders that only pause for a garbage collection.
 */
final class FastElection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FastElection.class);

  /**
   * The time to keep probing. A dying process may close its connections a few milliseconds before
   * its listening ports.
   */
  private static final long PROBE_DURATION_MILLIS = 100;

  private static final int PROBE_INTERVAL_MILLIS = 10;
  private static final int CONNECT_TIMEOUT_MILLIS = 100;
  private static final long CONFIRMATION_TIMEOUT_MILLIS = 500;

  private static final long COOL_DOWN_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final RaftConfig config;
  private final RaftServer server;
  private final RaftServer.Division division;
  private final PeerClients peers;
  private final LongConsumer onLeaderDown;
  private final ExecutorService peerExecutor =
      Executors.newCachedThreadPool(DaemonThreads.named("raft-witness"));

  /** Runs the attempts. One queued attempt is enough, so further ones are dropped. */
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          DaemonThreads.named("raft-succession"),
          new ThreadPoolExecutor.DiscardPolicy());

  private long reportedTerm;
  private long lastElectionNanos = System.nanoTime() - COOL_DOWN_NANOS;

  FastElection(
      RaftConfig config,
      RaftServer server,
      RaftServer.Division division,
      PeerClients peers,
      LongConsumer onLeaderDown) {
    this.onLeaderDown = onLeaderDown;
    this.config = config;
    this.server = server;
    this.division = division;
    this.peers = peers;
  }

  /**
   * Starts an attempt after a connection from the leader has closed. Does not block, and may be
   * called from any thread.
   */
  void onLeaderDisconnected() {
    thread.execute(() -> {
      try {
        tryElection();
      } catch (IOException | RuntimeException e) {
        LOG.info("fast election failed; waiting for the election timeout: {}", e.toString());
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void tryElection() throws IOException, InterruptedException {
    RaftPeerId leader = division.getInfo().getLeaderId();
    long term = division.getInfo().getCurrentTerm();
    boolean recently = System.nanoTime() - lastElectionNanos < COOL_DOWN_NANOS;
    if (leader == null || leader.equals(division.getId()) || recently) {
      return;
    }
    if (!isDown(leader, scale(PROBE_DURATION_MILLIS))) {
      return;
    }
    if (term > reportedTerm) {
      reportedTerm = term;
      onLeaderDown.accept(term);
    }
    List<RaftPeer> voters = List.copyOf(division.getRaftConf().getCurrentPeers());
    List<LogEnd> confirmations = confirmations(leader, voters);
    LogEnd own = logEnd();
    if (own == null || !own.isMajorityWith(confirmations, voters.size())) {
      LOG.info(
          "leader {} seems to be down, but no majority confirms that; waiting for the election timeout",
          RaftPeers.name(leader));
    } else if (own.isBestAmong(confirmations)
        && leader.equals(division.getInfo().getLeaderId())
        && term == division.getInfo().getCurrentTerm()) {
      lastElectionNanos = System.nanoTime();
      LOG.info("leader {} is down; starting an election", RaftPeers.name(leader));
      var _ = server.startLeaderElection(electionRequest(leader));
    }
  }

  /**
   * Scales a delay with the election timeout, because a longer timeout indicates slower machines.
   */
  private long scale(long millis) {
    long defaultMillis = RaftConfig.Elections.DEFAULT.minMillis();
    return millis * Math.max(defaultMillis, config.elections().minMillis()) / defaultMillis;
  }

  /**
   * Builds the request that the dead leader would have sent to transfer leadership to this
   * coordinator.
   */
  private StartLeaderElectionRequestProto electionRequest(RaftPeerId leader) {
    RaftRpcRequestProto request =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(leader.toByteString())
            .setReplyId(division.getId().toByteString())
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(division.getGroup().getGroupId()))
            .build();
    return StartLeaderElectionRequestProto.newBuilder()
        .setServerRequest(request)
        .setLeaderLastEntry(division.getRaftLog().getLastEntryTermIndex().toProto())
        .build();
  }

  // ------------------------------------------------------------------ local observation

  /**
   * Reports to a peer whether the given coordinator is down, and if so, where the local log ends.
   * Blocks briefly while it probes the ports.
   */
  Testimony checkPeerDown(String peerId) {
    LogEnd own = logEnd();
    try {
      return own == null || !isDown(RaftPeerId.valueOf(peerId), PROBE_DURATION_MILLIS)
          ? Testimony.getDefaultInstance()
          : Testimony.newBuilder()
              .setEnded(true)
              .setLastTerm(own.term())
              .setLastIndex(own.index())
              .setAvoidsLeadership(own.avoidsLeadership())
              .build();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Testimony.getDefaultInstance();
    }
  }

  private @Nullable LogEnd logEnd() {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    return last == null
        ? null
        : new LogEnd(
            config.self(), last.getTerm(), last.getIndex(), config.preferences().avoidLeadership());
  }

  /**
   * Returns whether the peer's host refuses connections on both the Raft port and the API port.
   * Returns false for a peer that is reached through a proxy or tunnel, which may refuse
   * connections while the peer is alive.
   */
  private boolean isDown(RaftPeerId id, long probeMillis) throws InterruptedException {
    RaftPeer peer = division.getRaftConf().getPeer(id);
    String name = RaftPeers.name(id);
    if (peer == null
        || config.raftAddressOverrides().containsKey(name)
        || config.apiAddressOverrides().containsKey(name)) {
      return false;
    }
    long startNanos = System.nanoTime();
    do {
      if (refusesConnections(peer.getAddress()) && refusesConnections(peer.getClientAddress())) {
        return true;
      }
      TimeUnit.MILLISECONDS.sleep(PROBE_INTERVAL_MILLIS);
    } while (System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(probeMillis));
    return false;
  }

  private static boolean refusesConnections(@Nullable String address) {
    if (address == null) {
      return false;
    }
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(NetUtils.createSocketAddr(address), CONNECT_TIMEOUT_MILLIS);
      return false;
    } catch (ConnectException refused) {
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }

  // ------------------------------------------------------------------ confirmation by peers

  private List<LogEnd> confirmations(RaftPeerId leader, List<RaftPeer> voters) {
    List<CompletableFuture<@Nullable LogEnd>> responses = new ArrayList<>();
    for (RaftPeer voter : voters) {
      if (!voter.getId().equals(leader) && !voter.getId().equals(division.getId())) {
        responses.add(
            CompletableFuture.supplyAsync(() -> requestConfirmation(voter, leader), peerExecutor));
      }
    }
    List<LogEnd> confirmations = new ArrayList<>();
    for (CompletableFuture<@Nullable LogEnd> response : responses) {
      LogEnd confirmation = response.join();
      if (confirmation != null) {
        confirmations.add(confirmation);
      }
    }
    return confirmations;
  }

  private @Nullable LogEnd requestConfirmation(RaftPeer voter, RaftPeerId leader) {
    String id = RaftPeers.name(voter.getId());
    try {
      long millis = scale(CONFIRMATION_TIMEOUT_MILLIS);
      Testimony response =
          peers.at(id, voter.getClientAddress()).checkPeerDown(leader.toString(), millis);
      return response.getEnded()
          ? new LogEnd(
              id, response.getLastTerm(), response.getLastIndex(), response.getAvoidsLeadership())
          : null;
    } catch (IOException unreachable) {
      LOG.debug("coordinator {} did not respond to the leader check", id, unreachable);
      return null;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    peerExecutor.shutdownNow();
  }
}
