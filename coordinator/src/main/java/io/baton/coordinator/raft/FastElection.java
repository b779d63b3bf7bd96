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
 * Elects another leader as soon as the last one is known to be dead, long before its silence would
 * prove that. A process that has ended says so: its connections end, and its host refuses new ones.
 *
 * <p>One coordinator may see that wrongly, so a majority of all must. Votes still go by term and
 * log, so even a wrong verdict costs no more than a needless change of leader.
 */
final class FastElection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FastElection.class);

  /** Connections may end some milliseconds before the ports are closed. */
  private static final long LOOKING_MILLIS = 100;

  private static final int LOOK_MILLIS = 10;
  private static final int CONNECT_MILLIS = 100;
  private static final long TESTIMONY_MILLIS = 500;

  /** How long those with a better log have for their election. */
  private static final long TURN_MILLIS = 120;

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final RaftConfig config;
  private final RaftServer server;
  private final RaftServer.Division division;
  private final PeerClients peers;
  private final ExecutorService asking =
      Executors.newCachedThreadPool(DaemonThreads.named("raft-witness"));

  /** One that begins is enough. */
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

  /** A leader's connection has ended. Returns at once; any thread. */
  void begin() {
    thread.execute(
        () -> {
          try {
            succeed();
          } catch (IOException | RuntimeException e) {
            LOG.info("no election before the leader's silence proves its death: {}", e.toString());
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
      LOG.info("leader {} has died: stands for election", leader);
      var unused = server.startLeaderElection(election(leader));
    }
  }

  /** Longer election timeouts are those of slower machines: each wait here grows with them. */
  private long stretched(long millis) {
    long usual = RaftConfig.Elections.DEFAULT.minMillis();
    return millis * Math.max(usual, config.elections().minMillis()) / usual;
  }

  /** As the dead leader would have asked for it, had it handed leadership on. */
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

  // ------------------------------------------------------------------ what this one sees

  /** What it tells others. Blocks for a moment. */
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
   * Whatever stands between two coordinators may refuse for a living one: then there is no proof.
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

  // ------------------------------------------------------------------ what others see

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
      LOG.debug("{} does not testify", id, silent);
      return null;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    asking.shutdownNow();
  }
}
