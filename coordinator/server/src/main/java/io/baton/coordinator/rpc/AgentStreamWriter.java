package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.codec.CoordinatorMessageCodec;
import io.baton.coordinator.rpc.codec.StreamEncoder;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.Outcome;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.Open;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Writes the outbound side of one agent's session stream. If the agent stops reading, the stream is
 * closed before the unread messages can exhaust memory. Group views can be large, so they never
 * cause this: while the stream is not ready, only the newest view of each group is held back, and
 * it is sent once the agent has caught up.
 *
 * <p>The core thread sends messages and owns {@code session}. Any thread may end the stream. All
 * other fields are guarded by this object's monitor, which is held only while a message is encoded
 * and handed to gRPC.
 */
final class AgentStreamWriter implements AgentStream {
  /**
   * The maximum number of bytes queued for an agent beyond the connection's own buffer. It exceeds
   * the largest burst that an agent is sent.
   */
  static final int MAX_UNREAD_BYTES = 4 << 20;

  private final ServerCallStreamObserver<CoordinatorMessage> call;
  private final CoordinatorMessageCodec codec;
  private final LongConsumer onWelcome;
  private long session;
  private final Map<String, CoordinatorMessage> heldViews = new LinkedHashMap<>();
  private final StreamEncoder encoder;
  private int unreadBytes;
  private boolean ended;

  AgentStreamWriter(
      ServerCallStreamObserver<CoordinatorMessage> call,
      CoordinatorMessageCodec codec,
      LongConsumer onWelcome) {
    this.onWelcome = onWelcome;
    this.call = call;
    this.codec = codec;
    this.encoder = new StreamEncoder(codec, this::write);
  }

  @Override
  public void send(ToAgent message) {
    if (message instanceof ToAgent.Welcome welcome) {
      session = welcome.session();
      onWelcome.accept(session);
    }
    synchronized (this) {
      if (ended) {
        return;
      }
      sendHeldViews();
      if (message instanceof ToAgent.GroupView view
          && (!call.isReady() || heldViews.containsKey(view.group()))) {
        heldViews.put(view.group(), encoder.encodeForLater(view));
      } else {
        encoder.send(message);
      }
    }
  }

  private synchronized void write(CoordinatorMessage wire) {
    unreadBytes = call.isReady() ? 0 : unreadBytes + wire.getSerializedSize();
    if (unreadBytes <= MAX_UNREAD_BYTES) {
      call.onNext(wire);
    } else {
      fail(GrpcErrors.overloaded());
    }
  }

  @Override
  public synchronized void beginBatch() {
    encoder.beginBatch();
  }

  @Override
  public synchronized void endBatch() {
    encoder.endBatch();
    onReady();
  }

  /** Records what the agent accepts. */
  synchronized void onOpen(Open open) {
    encoder.onOpen(open);
  }

  /**
   * Returns the session id, or 0 if the welcome message has not been sent yet. Must be called on
   * the core thread.
   */
  long session() {
    return session;
  }

  /**
   * Sends the views that were held back. Called by gRPC when the stream can accept messages again.
   */
  synchronized void onReady() {
    if (!ended) {
      sendHeldViews();
    }
  }

  /** A view does not overtake a batch, which may have an older one of its group. */
  private void sendHeldViews() {
    Iterator<CoordinatorMessage> views = heldViews.values().iterator();
    while (views.hasNext() && call.isReady() && !encoder.hasUnsent()) {
      unreadBytes = 0;
      call.onNext(views.next());
      views.remove();
    }
  }

  /**
   * Sends the rejection of a join. Must be called on the core thread.
   *
   * @param revision the revision of the applied state
   */
  void rejectJoin(FromAgent.Join join, Outcome.Rejected why, long revision) {
    send(new ToAgent.JoinAnswer(session, revision, join.joinId(), join.group(), null, why));
  }

  /** Fails the stream with the status for the given failure. Must be called on the core thread. */
  @Override
  public void close(RequestFailure why) {
    fail(codec.encode(why));
  }

  synchronized void complete() {
    encoder.endBatch();
    if (!ended) {
      ended = true;
      call.onCompleted();
    }
  }

  synchronized void fail(StatusRuntimeException error) {
    encoder.endBatch();
    if (!ended) {
      ended = true;
      call.onError(error);
    }
  }
}
