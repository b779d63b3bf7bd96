package io.baton.coordinator.rpc.relay;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.internal.v1.RelayClose;
import io.baton.internal.v1.RelayFrame;
import io.baton.tls.Dialer;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The follower's side of one relayed call. It reads from either side only while the other side is
 * ready, so a slow reader slows the sender instead of filling this coordinator's memory.
 *
 * <p>The first request is held until the leader has accepted the tunnel. Up to then, the call can
 * still be given to the local service, whose redirect truthfully says that nothing was executed.
 *
 * <p>The events of both sides run one at a time in {@code events}, which owns the mutable fields.
 */
final class RelayingCall<Q, A> {
  private static final Logger LOG = LoggerFactory.getLogger(RelayingCall.class);

  private enum State {
    AWAITING_REQUEST,
    AWAITING_LEADER,
    RELAYING,
    /** The call has ended, or belongs to the local service. */
    DONE
  }

  private final ServerCall<Q, A> client;
  private final MethodDescriptor<Q, A> method;
  private final Metadata headers;
  private final AuthInterceptor.RelayPermit permit;
  private final @Nullable Deadline deadline = Context.current().getDeadline();
  private final RelayLinks links;
  private final ServerCallHandler<Q, A> localService;
  private final SynchronizationContext events =
      new SynchronizationContext((thread, e) -> onError(e));

  private State state = State.AWAITING_REQUEST;
  private @Nullable Q firstRequest;
  private @Nullable ClientCall<RelayFrame, RelayFrame> tunnel;
  private ServerCall.@Nullable Listener<Q> local;
  private boolean halfClosed;
  private boolean requestsPaused;
  private boolean responsesPaused;

  RelayingCall(
      ServerCall<Q, A> client,
      Metadata headers,
      AuthInterceptor.RelayPermit permit,
      RelayLinks links,
      ServerCallHandler<Q, A> localService) {
    this.client = client;
    this.method = client.getMethodDescriptor();
    this.headers = headers;
    this.permit = permit;
    this.links = links;
    this.localService = localService;
  }

  ServerCall.Listener<Q> start() {
    client.request(1);
    return new ClientListener();
  }

  /**
   * Ends a stream to a former leader. A single request still gets its response, because it may be
   * the one that has transferred the leadership.
   */
  void onLeaderReplaced() {
    events.execute(() -> {
      if (state == State.AWAITING_LEADER
          || (state == State.RELAYING && !method.getType().clientSendsOneMessage())) {
        fail("the leader has changed");
      }
    });
  }

  private void onRequest(Q request) {
    if (state == State.RELAYING) {
      forward(request);
    } else if (state == State.AWAITING_REQUEST) {
      firstRequest = request;
      Optional<RelayLink> link =
          LeaderCalls.isLocal(request)
              ? Optional.empty()
              : links.attach(this, permit.origin().tls());
      link.ifPresentOrElse(this::openTunnel, this::serveLocally);
    }
  }

  private void openTunnel(RelayLink link) {
    state = State.AWAITING_LEADER;
    tunnel = link.openTunnel(new TunnelListener(link));
    tunnel.sendMessage(
        RelayCodec.open(method.getFullMethodName(), headers, permit.origin(), deadline));
    tunnel.request(1);
  }

  private void onAccepted() {
    if (state == State.AWAITING_LEADER) {
      state = State.RELAYING;
      forward(Objects.requireNonNull(firstRequest));
      firstRequest = null;
      if (halfClosed) {
        tunnel().sendMessage(RelayCodec.HALF_CLOSE);
      }
    }
  }

  private void forward(Q request) {
    tunnel().sendMessage(RelayCodec.message(request));
    requestsPaused = true;
    resume();
  }

  private void onLastRequest() {
    halfClosed = true;
    if (state == State.RELAYING) {
      tunnel().sendMessage(RelayCodec.HALF_CLOSE);
    } else if (state == State.AWAITING_REQUEST) {
      serveLocally();
    }
  }

  private void onFrame(RelayFrame frame) {
    if (state != State.RELAYING) {
      return;
    }
    if (frame.hasHeaders()) {
      client.sendHeaders(relayed(RelayCodec.decode(frame.getHeaders())));
    } else if (frame.hasMessage()) {
      client.sendMessage(method.parseResponse(frame.getMessage().newInput()));
    } else if (frame.hasClose()) {
      RelayClose close = frame.getClose();
      client.close(RelayCodec.status(close), relayed(RelayCodec.decode(close.getTrailers())));
      finish();
    }
    responsesPaused = true;
    resume();
  }

  private void resume() {
    if (state != State.RELAYING) {
      return;
    }
    if (requestsPaused && tunnel().isReady()) {
      requestsPaused = false;
      client.request(1);
    }
    // gRPC flushes a single response only when the call closes.
    if (responsesPaused && (method.getType().serverSendsOneMessage() || client.isReady())) {
      responsesPaused = false;
      tunnel().request(1);
    }
  }

  private void onClientGone() {
    if (state != State.DONE && tunnel != null && !links.isClosed()) {
      tunnel.halfClose();
    }
    finish();
  }

  private void fail(String reason) {
    if (state == State.DONE) {
      return;
    }
    if (tunnel != null) {
      tunnel.cancel(reason, null);
    }
    if (state == State.RELAYING) {
      finish();
      client.close(
          Status.UNAVAILABLE.withDescription(
              "the relay to the coordinator leader has ended, so the outcome is unknown: "
                  + reason),
          relayed(new Metadata()));
    } else {
      LOG.debug("cannot relay {}: {}", method.getFullMethodName(), reason);
      serveLocally();
    }
  }

  /** Ends the call as gRPC does if a service throws. */
  private void onError(Throwable error) {
    LOG.error("a call of {} failed", method.getFullMethodName(), error);
    if (tunnel != null) {
      tunnel.cancel("the relay failed", error);
    }
    finish();
    client.close(Status.UNKNOWN, new Metadata());
  }

  private void serveLocally() {
    finish();
    Q request = firstRequest;
    ServerCall.Listener<Q> service = localService.startCall(new ReadAheadCall<>(client), headers);
    local = service;
    if (request != null) {
      service.onMessage(request);
    }
    if (halfClosed) {
      service.onHalfClose();
    }
  }

  private void finish() {
    if (state != State.DONE) {
      state = State.DONE;
      permit.release().run();
      if (tunnel != null) {
        tunnel.request(Integer.MAX_VALUE); // A tunnel closes only after its last frame is read.
      }
    }
  }

  private ClientCall<RelayFrame, RelayFrame> tunnel() {
    return Objects.requireNonNull(tunnel);
  }

  private static Metadata relayed(Metadata metadata) {
    metadata.put(Dialer.RELAYED, "true");
    return metadata;
  }

  /** A call of which one message was requested before its service started. */
  private static final class ReadAheadCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private final AtomicInteger requested = new AtomicInteger(1);

    ReadAheadCall(ServerCall<Q, A> call) {
      super(call);
    }

    @Override
    public void request(int messages) {
      int more = messages - requested.getAndSet(0);
      if (more > 0) {
        super.request(more);
      }
    }
  }

  private final class ClientListener extends ServerCall.Listener<Q> {
    @Override
    public void onMessage(Q request) {
      dispatch(service -> service.onMessage(request), () -> onRequest(request));
    }

    @Override
    public void onHalfClose() {
      dispatch(ServerCall.Listener::onHalfClose, RelayingCall.this::onLastRequest);
    }

    @Override
    public void onReady() {
      dispatch(ServerCall.Listener::onReady, RelayingCall.this::resume);
    }

    @Override
    public void onCancel() {
      dispatch(ServerCall.Listener::onCancel, RelayingCall.this::onClientGone);
    }

    @Override
    public void onComplete() {
      dispatch(ServerCall.Listener::onComplete, RelayingCall.this::onClientGone);
    }

    private void dispatch(Consumer<ServerCall.Listener<Q>> ifLocal, Runnable otherwise) {
      events.execute(() -> Optional.ofNullable(local).ifPresentOrElse(ifLocal, otherwise));
    }
  }

  private final class TunnelListener extends ClientCall.Listener<RelayFrame> {
    private final RelayLink link;

    TunnelListener(RelayLink link) {
      this.link = link;
    }

    @Override
    public void onHeaders(Metadata none) {
      link.onResponse();
      events.execute(RelayingCall.this::onAccepted);
    }

    @Override
    public void onMessage(RelayFrame frame) {
      link.onResponse();
      events.execute(() -> onFrame(frame));
    }

    @Override
    public void onReady() {
      events.execute(RelayingCall.this::resume);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      link.calls().remove(RelayingCall.this);
      events.execute(() ->
          fail(
              link.isClosed()
                  ? "the leader is silent, or this coordinator is stopping"
                  : status.getCode() + ": " + status.getDescription()));
    }
  }
}
