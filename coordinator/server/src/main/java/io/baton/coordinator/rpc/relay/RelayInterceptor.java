package io.baton.coordinator.rpc.relay;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.service.port.RelayTargets;
import io.baton.tls.Dialer;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Diverts the calls that ask for a relay to the leader, and names this coordinator in every
 * response. It runs before authorization, which is the leader's job. Thread-safe.
 */
public final class RelayInterceptor implements ServerInterceptor, AutoCloseable {
  private final String coordinatorId;
  private final AuthInterceptor auth;
  private volatile @Nullable RelayLinks links;

  public RelayInterceptor(String coordinatorId, AuthInterceptor auth) {
    this.coordinatorId = coordinatorId;
    this.auth = auth;
  }

  /**
   * Starts relaying. Until then, every call is served locally.
   *
   * @return the check of the paths that relayed calls take
   */
  public RoutableCheck start(RelayTargets targets) {
    RelayLinks started = new RelayLinks(auth.trust(), targets);
    links = started;
    return new RoutableCheck(targets, started::probe, System::nanoTime);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> unnamed, Metadata headers, ServerCallHandler<Q, A> next) {
    ServerCall<Q, A> call = new NamedCall<>(unnamed);
    MethodDescriptor<Q, A> method = call.getMethodDescriptor();
    if (!"true".equals(headers.get(Dialer.RELAY)) || !LeaderCalls.mayNeedLeader(method)) {
      return next.startCall(call, headers);
    }
    Context context = CallRoute.withRelay(Context.current());
    ServerCallHandler<Q, A> local = (own, sent) -> Contexts.interceptCall(context, own, sent, next);
    RelayLinks started = links;
    if (started == null || !started.hasLeader()) {
      return local.startCall(call, headers);
    }
    return auth.permitRelay(call.getAttributes(), headers, method.getFullMethodName())
        .map(permit -> new RelayingCall<>(call, headers, permit, started, local).start())
        .orElseGet(() -> local.startCall(call, headers));
  }

  /** Fails the relayed calls. */
  @Override
  public void close() {
    RelayLinks started = links;
    if (started != null) {
      started.close();
    }
  }

  private final class NamedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    NamedCall(ServerCall<Q, A> call) {
      super(call);
    }

    @Override
    public void sendHeaders(Metadata headers) {
      super.sendHeaders(named(headers));
    }

    @Override
    public void close(Status status, Metadata trailers) {
      super.close(status, named(trailers));
    }

    private Metadata named(Metadata metadata) {
      Metadata copy = new Metadata();
      copy.merge(metadata);
      copy.put(Dialer.COORDINATOR, coordinatorId);
      return copy;
    }
  }
}
