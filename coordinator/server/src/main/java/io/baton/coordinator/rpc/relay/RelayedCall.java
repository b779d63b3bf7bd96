package io.baton.coordinator.rpc.relay;

import io.baton.internal.v1.RelayFrame;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;

/**
 * The leader's side of one relayed call, which looks like a direct call to interceptors and
 * services. Thread-safe: a service may respond while the client's departure closes the tunnel.
 */
final class RelayedCall<Q, A> extends ServerCall<Q, A> {
  private final ServerCall<RelayFrame, RelayFrame> tunnel;
  private final MethodDescriptor<Q, A> method;
  private final Attributes connection;

  /** Has the client's deadline, and is cancelled when the call ends, as that of a direct call. */
  private final Context.CancellableContext context;

  private volatile boolean cancelled;
  private volatile boolean closed;

  RelayedCall(
      ServerCall<RelayFrame, RelayFrame> tunnel,
      MethodDescriptor<Q, A> method,
      Attributes connection,
      Context.CancellableContext context) {
    this.context = context;
    this.tunnel = tunnel;
    this.method = method;
    this.connection = connection;
  }

  /** Accepts the tunnel and starts the service. Returns the listener for the remaining frames. */
  Listener<RelayFrame> start(ServerCallHandler<Q, A> handler, Metadata headers) {
    tunnel.sendHeaders(new Metadata());
    Context routed = CallRoute.withRelay(context);
    return new TunnelListener(Contexts.interceptCall(routed, this, headers, handler));
  }

  @Override
  public void request(int messages) {
    tunnel.request(messages);
  }

  @Override
  public void sendHeaders(Metadata headers) {
    send(RelayCodec.headers(headers));
  }

  @Override
  public void sendMessage(A message) {
    send(RelayCodec.message(message));
  }

  private synchronized void send(RelayFrame frame) {
    if (!closed) {
      tunnel.sendMessage(frame);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!closed) {
      closed = true;
      tunnel.sendMessage(RelayCodec.close(status, trailers));
      tunnel.close(Status.OK, new Metadata());
    }
  }

  @Override
  public boolean isReady() {
    return tunnel.isReady();
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public Attributes getAttributes() {
    return connection;
  }

  @Override
  public MethodDescriptor<Q, A> getMethodDescriptor() {
    return method;
  }

  private final class TunnelListener extends Listener<RelayFrame> {
    private final Listener<Q> service;

    TunnelListener(Listener<Q> service) {
      this.service = service;
    }

    @Override
    public void onMessage(RelayFrame frame) {
      if (closed) {
        return;
      }
      if (frame.hasMessage()) {
        service.onMessage(method.parseRequest(frame.getMessage().newInput()));
      } else if (frame.hasHalfClose()) {
        service.onHalfClose();
      } else {
        tunnel.request(1);
      }
    }

    @Override
    public void onReady() {
      if (!closed) {
        service.onReady();
      }
    }

    @Override
    public void onHalfClose() {
      cancelled = true;
      context.close();
      close(Status.CANCELLED, new Metadata());
      service.onCancel();
    }

    @Override
    public void onCancel() {
      context.close();
      if (!cancelled) {
        cancelled = true;
        service.onCancel();
      }
    }

    @Override
    public void onComplete() {
      context.close();
      if (!cancelled) {
        service.onComplete();
      }
    }
  }
}
