package io.baton.grpc;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/**
 * Registers a channel's calls with {@link OpenCalls}. Each call gets its own context, because a
 * context can be cancelled from any thread and with any status, unlike a {@link ClientCall}.
 *
 * <p>The interceptor is opt-in, because a resolver can install an interceptor only through an
 * internal API, with a service config that would replace the application's own.
 */
final class FailoverInterceptor implements ClientInterceptor {
  private final OpenCalls calls;

  FailoverInterceptor(OpenCalls calls) {
    this.calls = calls;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    Context caller = Context.current();
    Context.CancellableContext call = caller.withCancellation();
    call.addListener(closed -> calls.onClosed(call), Runnable::run);
    CallOptions traced =
        options.withStreamTracerFactory(
            tracer(call, method.getType() == MethodDescriptor.MethodType.UNARY));
    Context previous = call.attach();
    try {
      return new SimpleForwardingClientCall<>(next.newCall(method, traced)) {
        @Override
        public void start(Listener<R> listener, Metadata headers) {
          super.start(new CallerListener<>(listener, caller, call), headers);
        }
      };
    } finally {
      call.detach(previous);
    }
  }

  /** Registers a call only once it has a connection, so that waiting calls survive a failover. */
  private ClientStreamTracer.Factory tracer(Context.CancellableContext call, boolean unary) {
    return new ClientStreamTracer.Factory() {
      @Override
      public ClientStreamTracer newClientStreamTracer(
          ClientStreamTracer.StreamInfo info, Metadata unused) {
        return new ClientStreamTracer() {
          @Override
          public void streamCreated(Attributes transport, Metadata headers) {
            calls.onSent(call, unary, transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
          }

          /* Unregisters the call, whose retry may go to the next member. */
          @Override
          public void streamClosed(Status status) {
            calls.onClosed(call);
          }
        };
      }
    };
  }

  /** Runs callbacks in the caller's context, so that the calls they start outlive this one. */
  private static final class CallerListener<R> extends ClientCall.Listener<R> {
    private final ClientCall.Listener<R> listener;
    private final Context caller;
    private final Context.CancellableContext call;

    CallerListener(
        ClientCall.Listener<R> listener, Context caller, Context.CancellableContext call) {
      this.listener = listener;
      this.caller = caller;
      this.call = call;
    }

    @Override
    public void onHeaders(Metadata headers) {
      caller.run(() -> listener.onHeaders(headers));
    }

    @Override
    public void onMessage(R message) {
      caller.run(() -> listener.onMessage(message));
    }

    @Override
    public void onReady() {
      caller.run(listener::onReady);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      try (call) {
        caller.run(() -> listener.onClose(status, trailers));
      }
    }
  }
}
