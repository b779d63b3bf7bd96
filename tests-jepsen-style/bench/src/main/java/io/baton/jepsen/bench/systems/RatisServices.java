package io.baton.jepsen.bench.systems;

import io.baton.proto.v1.Ack;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.JoinAnswer;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.proto.v1.Welcome;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * A stateless stub of Baton's gRPC API that measures the cost of gRPC alone. It responds to reads
 * and keepalives, appends one log entry for each join, and notifies watchers of every entry.
 */
final class RatisServices {
  private final RaftPeerId self;
  private final RaftGroup group;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final List<StreamObserver<WatchResponse>> watchers = new ArrayList<>();

  RatisServices(RaftPeerId self, RaftGroup group) {
    this.self = self;
    this.group = group;
  }

  /** Appends to the log. */
  interface Proposer {
    CompletableFuture<RaftClientReply> propose(RaftClientRequest request) throws IOException;
  }

  void start(int port, Proposer proposer) throws IOException {
    var _ =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .addService(new Reads())
            .addService(new Watches())
            .addService(new SessionEndpoint(proposer))
            .build()
            .start();
  }

  /** Notifies all watchers of a new log entry. Called on the thread that applies entries. */
  void notifyWatchers() {
    WatchResponse notification = WatchResponse.newBuilder().addEvents(Event.newBuilder()).build();
    synchronized (watchers) {
      List.copyOf(watchers).forEach(watcher -> watcher.onNext(notification));
    }
  }

  private static final class Reads extends AdminServiceGrpc.AdminServiceImplBase {
    @Override
    public void getGroup(GetGroupRequest request, StreamObserver<GetGroupResponse> response) {
      response.onNext(GetGroupResponse.getDefaultInstance());
      response.onCompleted();
    }
  }

  private final class Watches extends WatchServiceGrpc.WatchServiceImplBase {
    @Override
    public void watch(WatchRequest request, StreamObserver<WatchResponse> watcher) {
      // Without a cancel handler, writing to a cancelled call would throw.
      ((ServerCallStreamObserver<WatchResponse>) watcher).setOnCancelHandler(() -> leave(watcher));
      synchronized (watchers) {
        watchers.add(watcher);
        watcher.onNext(WatchResponse.getDefaultInstance());
      }
    }
  }

  private void leave(StreamObserver<WatchResponse> watcher) {
    synchronized (watchers) {
      watchers.remove(watcher);
    }
  }

  private final class SessionEndpoint extends SessionServiceGrpc.SessionServiceImplBase {
    private final Proposer proposer;

    SessionEndpoint(Proposer proposer) {
      this.proposer = proposer;
    }

    @Override
    public StreamObserver<AgentMessage> session(StreamObserver<CoordinatorMessage> agent) {
      return new StreamObserver<>() {
        @Override
        public void onNext(AgentMessage message) {
          if (message.hasOpen()) {
            agent.onNext(
                CoordinatorMessage.newBuilder().setWelcome(Welcome.getDefaultInstance()).build());
          } else if (message.hasJoin()) {
            join(agent);
          } else if (message.hasKeepAlive()) {
            Ack ack = Ack.newBuilder().setNumber(message.getKeepAlive().getNumber()).build();
            agent.onNext(CoordinatorMessage.newBuilder().setAck(ack).build());
          }
        }

        @Override
        public void onError(Throwable end) {}

        @Override
        public void onCompleted() {}
      };
    }

    private void join(StreamObserver<CoordinatorMessage> agent) {
      try {
        var _ =
            proposer
                .propose(request())
                .thenAccept(reply ->
                    agent.onNext(
                        CoordinatorMessage.newBuilder()
                            .setJoinAnswer(JoinAnswer.getDefaultInstance())
                            .build()));
      } catch (IOException e) {
        agent.onError(e);
      }
    }
  }

  private RaftClientRequest request() {
    return RaftClientRequest.newBuilder()
        .setClientId(client)
        .setServerId(self)
        .setGroupId(group.getGroupId())
        .setCallId(calls.incrementAndGet())
        .setMessage(Message.valueOf("a join"))
        .setType(RaftClientRequest.writeRequestType())
        .build();
  }
}
