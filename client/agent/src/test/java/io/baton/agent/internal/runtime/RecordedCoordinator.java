package io.baton.agent.internal.runtime;

import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.LeaderHint;
import io.baton.proto.v1.Report;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.SlotEpoch;
import io.baton.proto.v1.WatchLeaderRequest;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replays a recorded session of an older coordinator. Whenever the agent sends a message that
 * matches the recording, this class sends the recorded responses.
 *
 * <p>The replay does not wait for keepalives. It acknowledges each one with the coverage that was
 * recorded at that point. All state is guarded by {@code this}.
 */
final class RecordedCoordinator extends SessionServiceGrpc.SessionServiceImplBase
    implements AutoCloseable {
  private final Server server;
  private final Deque<Line> remaining = new ArrayDeque<>();
  private @Nullable StreamObserver<CoordinatorMessage> agent;
  private CoordinatorMessage lastAck;
  private long joinId;

  /** A recorded message from either the agent or the coordinator. */
  private record Line(
      @Nullable AgentMessage fromAgent, @Nullable CoordinatorMessage fromCoordinator) {}

  /** Loads one stream from a file in {@code proto/src/recorded} and starts the server. */
  RecordedCoordinator(Path file, int stream) throws IOException {
    for (String line : Files.readAllLines(file)) {
      List<String> fields = List.of(line.split(" ", -1));
      if (fields.get(0).equals(Integer.toString(stream))) {
        byte[] bytes = HexFormat.of().parseHex(fields.get(2));
        boolean isFromAgent = fields.get(1).equals(">");
        remaining.add(
            new Line(
                isFromAgent ? AgentMessage.parseFrom(bytes) : null,
                isFromAgent ? null : CoordinatorMessage.parseFrom(bytes)));
      }
    }
    lastAck =
        remaining.stream()
            .map(Line::fromCoordinator)
            .filter(message -> message != null && message.hasAck())
            .findFirst()
            .orElseThrow();
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .directExecutor()
            .addService(this)
            .build()
            .start();
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  /** Returns whether the whole recording has been replayed. */
  synchronized boolean isFinished() {
    return remaining.isEmpty();
  }

  @Override
  public void watchLeader(WatchLeaderRequest request, StreamObserver<LeaderHint> observer) {}

  @Override
  public StreamObserver<AgentMessage> session(StreamObserver<CoordinatorMessage> out) {
    return new StreamObserver<>() {
      @Override
      public void onNext(AgentMessage message) {
        onMessage(message, out);
      }

      @Override
      public void onError(Throwable error) {}

      @Override
      public void onCompleted() {
        out.onCompleted();
      }
    };
  }

  private synchronized void onMessage(
      AgentMessage received, StreamObserver<CoordinatorMessage> out) {
    agent = out;
    if (received.hasJoin()) {
      joinId = received.getJoin().getJoinId();
    }
    if (received.hasKeepAlive()) {
      acknowledge(received.getKeepAlive().getNumber());
      return;
    }
    boolean more = true;
    while (more && !remaining.isEmpty() && matchesNext(received)) {
      remaining.remove();
      sendRecordedResponses(received.hasClose());
      more = received.hasReport(); // one report may match several recorded ones
    }
  }

  private boolean matchesNext(AgentMessage received) {
    AgentMessage recorded = remaining.element().fromAgent();
    return recorded != null
        && recorded.getMessageCase() == received.getMessageCase()
        && (!recorded.hasReport() || containsAllOf(received.getReport(), recorded.getReport()));
  }

  private static boolean containsAllOf(Report current, Report recorded) {
    return current.getStartedList().containsAll(recorded.getStartedList())
        && current.getStoppedList().containsAll(recorded.getStoppedList())
        && epochs(current).containsAll(epochs(recorded));
  }

  /** Returns the leases that the agent has given up, or is about to. */
  private static List<SlotEpoch> epochs(Report report) {
    return Stream.concat(report.getLapsedList().stream(), report.getReleasingList().stream())
        .map(l -> SlotEpoch.newBuilder().setSlot(l.getSlot()).setEpoch(l.getEpoch()).build())
        .toList();
  }

  /**
   * Sends the recorded responses up to the next agent message that must be awaited, or to the end
   * of the recording if {@code last} is set.
   */
  private void sendRecordedResponses(boolean last) {
    while (!remaining.isEmpty() && (last || !mustAwait(remaining.element().fromAgent()))) {
      CoordinatorMessage next = remaining.remove().fromCoordinator();
      if (next != null && next.hasAck()) {
        lastAck = next;
      } else if (next != null) {
        send(next);
      }
    }
  }

  private static boolean mustAwait(@Nullable AgentMessage recorded) {
    return recorded != null
        && !recorded.hasKeepAlive()
        && !(recorded.hasReport() && isIdle(recorded.getReport()));
  }

  private static boolean isIdle(Report report) {
    return report.getStartedCount() + epochs(report).size() + report.getStoppedCount() == 0;
  }

  private void acknowledge(long number) {
    CoordinatorMessage.Builder ack = lastAck.toBuilder();
    ack.getAckBuilder().setNumber(number);
    send(ack.build());
  }

  private void send(CoordinatorMessage message) {
    if (agent != null) {
      CoordinatorMessage.Builder current = message.toBuilder();
      if (current.hasJoinAnswer()) {
        current.getJoinAnswerBuilder().setJoinId(joinId);
      } else if (current.hasWelcome()) {
        current
            .getWelcomeBuilder()
            .getLeaderBuilder()
            .setLeaderAddress(address())
            .clearCoordinators();
      }
      agent.onNext(current.build());
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
