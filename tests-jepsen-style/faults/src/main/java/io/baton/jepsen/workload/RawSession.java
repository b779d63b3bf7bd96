package io.baton.jepsen.workload;

import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import io.baton.jepsen.workload.Acknowledgements.SentRequest;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.KeepAlive;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.SessionServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A bare session stream to one coordinator. Unlike an agent, it never reconnects. One thread sends
 * the requests, and responses arrive on gRPC's threads.
 */
public final class RawSession implements StreamObserver<CoordinatorMessage> {
  private final Acknowledgements acknowledgements;
  private final StreamObserver<AgentMessage> outbound;
  private final String node;
  private final SentRequest openRequest;
  private final Map<Long, SentRequest> keepalives = new ConcurrentHashMap<>();
  private volatile boolean ended;
  private volatile boolean welcomed;
  private long number;

  /** Opens a stream and requests a new session. */
  public RawSession(String node, ManagedChannel channel, Acknowledgements acknowledgements) {
    this.node = node;
    this.acknowledgements = acknowledgements;
    this.openRequest = acknowledgements.recordRequest(Kind.KEEPALIVE, node);
    this.outbound = SessionServiceGrpc.newStub(channel).session(this);
    outbound.onNext(
        AgentMessage.newBuilder()
            .setOpen(
                Open.newBuilder()
                    .setProtocolMin(1)
                    .setProtocolMax(1)
                    .setAgentId(UUID.randomUUID().toString())
                    .setStreamNumber(1))
            .build());
  }

  /** Sends a keepalive, unless the stream has ended. */
  public void keepAlive() {
    if (ended) {
      return;
    }
    number++;
    keepalives.put(number, acknowledgements.recordRequest(Kind.KEEPALIVE, node));
    outbound.onNext(
        AgentMessage.newBuilder().setKeepAlive(KeepAlive.newBuilder().setNumber(number)).build());
  }

  public boolean hasEnded() {
    return ended;
  }

  /** Returns whether the session was opened and its stream has not ended. */
  public boolean isOpen() {
    return welcomed && !ended;
  }

  /** Closes the stream, and leaves the session to expire. */
  public void close() {
    if (!ended) {
      ended = true;
      outbound.onCompleted();
    }
  }

  @Override
  public void onNext(CoordinatorMessage message) {
    if (message.hasWelcome()) {
      welcomed = true;
      acknowledgements.recordResponse(openRequest, message.getWelcome().getRevision());
    } else if (message.hasAck()) {
      SentRequest sent = keepalives.get(message.getAck().getNumber());
      if (sent == null) {
        throw new IllegalStateException(
            "received an acknowledgement for a keepalive that was never sent: " + message);
      }
      acknowledgements.recordResponse(sent, message.getAck().getRevision());
    }
  }

  @Override
  public void onError(Throwable error) {
    ended = true;
  }

  @Override
  public void onCompleted() {
    ended = true;
  }
}
