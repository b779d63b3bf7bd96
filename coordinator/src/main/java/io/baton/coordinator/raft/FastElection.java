package io.baton.coordinator.raft;

import io.baton.internal.v1.Testimony;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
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
 * Starts an election as soon as the leader is known to be dead, without waiting for the election timeout. A leader counts as dead if its connections have closed and its host refuses new ones.
 * <p>One coordinator's observation may be wrong, so a majority of the voters must confirm it. Raft still grants votes by term and log, so a wrong conclusion costs only an unnecessary leader change.
 */
final class FastElection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FastElection.class);

  /**
   * The time to keep probing. A dying process may close its connections a few milliseconds before its listening ports.
   */
  private static final long LOOKING_MILLIS = 100;

  private static final int LOOK_MILLIS = 10;
  private static final int CONNECT_MILLIS = 100;
  private static final long TESTIMONY_MILLIS = 500;

  /**
   * The head start that each coordinator with a better log gets for its election.
   */
  private static final long TURN_MILLIS = 120;

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final RaftConfig config;
  private final RaftServer server;
  private final RaftServer.Division division;
  private final PeerClients peers;
  private final ExecutorService asking =
      Executors.newCachedThreadPool(DaemonThreads.named("raft-witness"));

  /**
   * Runs the attempts. One queued attempt is enough, so further ones are dropped.
   */
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          DaemonThreads.named("raft-succession"),
          new ThreadPoolExecutor.DiscardPolicy());

  private long electedNanos = System.nanoTime() - PAUSE_NANOS;

  FastElection(
      RaftConfig config, RaftServer server, RaftServer.Division division, PeerClients peers) {
    this.config = config;
    this.server = server;
    this.division = division;
    this.peers = peers;
  }

  /**
   * Starts an attempt after a connection from the leader has closed. Does not block, and may be called from any thread.
   */
  void begin() {
    thread.execute(
        () -> {
          try {
            succeed();
          } catch (IOException | RuntimeException e) {
            LOG.info("fast election failed; waiting for the election timeout: {}", e.toString());
          } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private void succeed() throws IOException, InterruptedException {
    RaftPeerId leader = division.getInfo().getLeaderId();
    long term = division.getInfo().getCurrentTerm();
    boolean recently = System.nanoTime() - electedNanos < PAUSE_NANOS;
    if (leader == null || leader.equals(division.getId()) || recently) {
      return;
    }
    if (!hasEnded(leader, stretched(LOOKING_MILLIS))) {
      return;
    }
    List<RaftPeer> voters = List.copyOf(division.getRaftConf().getCurrentPeers());
    List<LogEnd> witnesses = witnesses(leader, voters);
    LogEnd own = logEnd();
    if (own == null || !own.isMajorityWith(witnesses, voters.size())) {
      return;
    }
    TimeUnit.MILLISECONDS.sleep(own.turnAmong(witnesses) * stretched(TURN_MILLIS));
    if (leader.equals(division.getInfo().getLeaderId())
        && term == division.getInfo().getCurrentTerm()) {
      electedNanos = System.nanoTime();
      LOG.info("leader {} is down; starting an election", leader);
      var unused = server.startLeaderElection(election(leader));
    }
  }

  /**
   * Scales a delay with the election timeout, because a longer timeout indicates slower machines.
   */
  private long stretched(long millis) {
    long usual = RaftConfig.Elections.DEFAULT.minMillis();
    return millis * Math.max(usual, config.elections().minMillis()) / usual;
  }

  /**
   * Builds the request that the dead leader would have sent to transfer leadership to this coordinator.
   */
  private StartLeaderElectionRequestProto election(RaftPeerId leader) {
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
   * Reports to a peer whether the given coordinator is down, and if so, where the local log ends. Blocks briefly while it probes the ports.
   */
  Testimony testify(String about) {
    LogEnd own = logEnd();
    try {
      return own == null || !hasEnded(RaftPeerId.valueOf(about), LOOKING_MILLIS)
          ? Testimony.getDefaultInstance()
          : Testimony.newBuilder()
              .setEnded(true)
              .setLastTerm(own.term())
              .setLastIndex(own.index())
              .build();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Testimony.getDefaultInstance();
    }
  }

  private @Nullable LogEnd logEnd() {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    return last == null ? null : new LogEnd(config.self(), last.getTerm(), last.getIndex());
  }

  /**
   * Returns whether the peer's host refuses connections on both the Raft port and the API port. Returns false for a peer that is reached through a proxy or tunnel, which may refuse connections while the peer is alive.
   */
  private boolean hasEnded(RaftPeerId id, long lookingMillis) throws InterruptedException {
    RaftPeer peer = division.getRaftConf().getPeer(id);
    String name = id.toString();
    if (peer == null || config.dialRaft().containsKey(name) || config.dialApi().containsKey(name)) {
      return false;
    }
    long begun = System.nanoTime();
    do {
      if (refuses(peer.getAddress()) && refuses(peer.getClientAddress())) {
        return true;
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    } while (System.nanoTime() - begun < TimeUnit.MILLISECONDS.toNanos(lookingMillis));
    return false;
  }

  private static boolean refuses(@Nullable String address) {
    if (address == null) {
      return false;
    }
    try (Socket socket = new Socket()) {
      socket.connect(NetUtils.createSocketAddr(address), CONNECT_MILLIS);
      return false;
    } catch (ConnectException refused) {
      return true;
    } catch (IOException silent) {
      return false;
    }
  }

  // ------------------------------------------------------------------ confirmation by peers

  private List<LogEnd> witnesses(RaftPeerId leader, List<RaftPeer> voters) {
    List<CompletableFuture<@Nullable LogEnd>> answers = new ArrayList<>();
    for (RaftPeer voter : voters) {
      if (!voter.getId().equals(leader) && !voter.getId().equals(division.getId())) {
        answers.add(CompletableFuture.supplyAsync(() -> ask(voter, leader), asking));
      }
    }
    List<LogEnd> witnesses = new ArrayList<>();
    for (CompletableFuture<@Nullable LogEnd> answer : answers) {
      LogEnd seen = answer.join();
      if (seen != null) {
        witnesses.add(seen);
      }
    }
    return witnesses;
  }

  private @Nullable LogEnd ask(RaftPeer voter, RaftPeerId leader) {
    String id = voter.getId().toString();
    try {
      long millis = stretched(TESTIMONY_MILLIS);
      Testimony said = peers.at(id, voter.getClientAddress()).testify(leader.toString(), millis);
      return said.getEnded() ? new LogEnd(id, said.getLastTerm(), said.getLastIndex()) : null;
    } catch (IOException silent) {
      LOG.debug("coordinator {} did not respond to the leader check", id, silent);
      return null;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    asking.shutdownNow();
  }
}
