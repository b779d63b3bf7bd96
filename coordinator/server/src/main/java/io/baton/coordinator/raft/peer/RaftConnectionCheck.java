package io.baton.coordinator.raft.peer;

import io.baton.coordinator.raft.AdaptiveTimeouts;
import io.baton.coordinator.raft.RatisField;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.util.PeerProxyMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and tests Ratis's connections to a peer, so that an election does not have to wait for
 * them. Connections that fail are replaced, because gRPC's reconnect backoff can delay an election
 * by up to 30 seconds (Ratis pitfall 8). All others are kept: on a busy machine, a TLS handshake
 * can take several election timeouts. Thread-safe.
 */
public final class RaftConnectionCheck {
  private static final Logger LOG = LoggerFactory.getLogger(RaftConnectionCheck.class);

  /** Ratis has one connection for entries and votes, and one for heartbeats. */
  private static final List<RatisField> CHANNEL_FIELDS =
      List.of(RatisField.ENTRY_CHANNEL, RatisField.HEARTBEAT_CHANNEL);

  /** The time that a connection may take to open, in maximum election timeouts. */
  private static final int CONNECT_TIMEOUTS = 5;

  /** No release implements this method, so gRPC itself responds, without any effect on Raft. */
  private static final MethodDescriptor<RequestVoteRequestProto, RequestVoteReplyProto> PING =
      RaftServerProtocolServiceGrpc.getRequestVoteMethod().toBuilder()
          .setFullMethodName("baton.internal.v1.Connection/Ping")
          .build();

  private final PeerProxyMap<?> proxies;
  private final AdaptiveTimeouts timeouts;

  public RaftConnectionCheck(RaftServer server, AdaptiveTimeouts timeouts) {
    this.proxies = ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies();
    this.timeouts = timeouts;
  }

  /**
   * Returns whether the connections to the peer with the given Raft ID work. May block for several
   * seconds.
   */
  public boolean run(String peer) {
    RaftPeerId id = RaftPeerId.valueOf(peer);
    try {
      if (channels(id).stream().allMatch(this::works)) {
        return true;
      }
      proxies.resetProxy(id);
    } catch (IOException | RuntimeException e) {
      // Ratis is closing, or has not registered a new peer yet.
      LOG.debug("cannot check the Raft connections to {}", peer, e);
    }
    return false;
  }

  public List<ManagedChannel> channels(RaftPeerId peer) throws IOException {
    Object proxy = proxies.getProxy(peer);
    return CHANNEL_FIELDS.stream().map(field -> field.get(proxy, ManagedChannel.class)).toList();
  }

  private boolean works(ManagedChannel channel) {
    boolean slow = timeouts.isStarved() || channel.getState(false) != ConnectivityState.READY;
    long millis = (long) timeouts.current().maxMillis() * (slow ? CONNECT_TIMEOUTS : 1);
    Status.Code result = ping(channel, millis);
    if (result == Status.Code.DEADLINE_EXCEEDED && timeouts.isStarved()) {
      // The shortage may have begun after the deadline was chosen.
      result = ping(channel, (long) timeouts.current().maxMillis() * CONNECT_TIMEOUTS - millis);
    }
    return result == Status.Code.UNIMPLEMENTED || result == Status.Code.OK;
  }

  private static Status.Code ping(ManagedChannel channel, long timeoutMillis) {
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    try {
      var _ =
          ClientCalls.blockingUnaryCall(
              channel, PING, options, RequestVoteRequestProto.getDefaultInstance());
      return Status.Code.OK;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode();
    }
  }
}
