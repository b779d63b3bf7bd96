package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.codec.CoordinatorMessageCodec;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.Outcome;
import io.baton.proto.v1.CoordinatorMessage;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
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
  private final Map<String, List<ToAgent.Active>> sentViews = new HashMap<>();
  private boolean sendsViewChanges;
  private int unreadBytes;
  private boolean ended;

  AgentStreamWriter(
      ServerCallStreamObserver<CoordinatorMessage> call,
      CoordinatorMessageCodec codec,
      LongConsumer onWelcome) {
    this.onWelcome = onWelcome;
    this.call = call;
    this.codec = codec;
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
        sentViews.remove(view.group());
        heldViews.put(view.group(), codec.encode(view));
        return;
      }
      CoordinatorMessage wire = encode(message);
      unreadBytes = call.isReady() ? 0 : unreadBytes + wire.getSerializedSize();
      if (unreadBytes <= MAX_UNREAD_BYTES) {
        call.onNext(wire);
        return;
      }
    }
    fail(GrpcErrors.overloaded());
  }

  private CoordinatorMessage encode(ToAgent message) {
    if (message instanceof ToAgent.Assignment assignment && assignment.endedCause() != null) {
      sentViews.remove(assignment.group());
    } else if (message instanceof ToAgent.GroupView view && sendsViewChanges) {
      List<ToAgent.Active> base = sentViews.put(view.group(), view.active());
      if (base != null) {
        return codec.encodeChanges(view, base);
      }
    }
    return codec.encode(message);
  }

  /** Sends only the changes of a group's holders, once the agent has all of them. */
  synchronized void sendViewChanges() {
    sendsViewChanges = true;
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

  private void sendHeldViews() {
    Iterator<CoordinatorMessage> views = heldViews.values().iterator();
    while (views.hasNext() && call.isReady()) {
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
    if (!ended) {
      ended = true;
      call.onCompleted();
    }
  }

  synchronized void fail(StatusRuntimeException error) {
    if (!ended) {
      ended = true;
      call.onError(error);
    }
  }
}
