package io.baton.operator.internal;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/**
 * Records whether a call was passed to an established connection. Before that, no server can have
 * received the request. After that, one may have, whatever the call's status is. The status alone
 * is not enough, because a timeout while connecting looks the same as a timeout while waiting for
 * the response. Each instance tracks one call, and is thread-safe.
 */
final class DeliveryTracker implements ClientInterceptor {
  private final ClientStreamTracer.Factory tracers =
      new ClientStreamTracer.Factory() {
        @Override
        public ClientStreamTracer newClientStreamTracer(
            ClientStreamTracer.StreamInfo info, Metadata headers) {
          return new Tracer();
        }
      };

  private volatile boolean wasSent;

  boolean wasSent() {
    return wasSent;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return next.newCall(method, options.withStreamTracerFactory(tracers));
  }

  private final class Tracer extends ClientStreamTracer {
    @Override
    public void streamCreated(Attributes transport, Metadata headers) {
      wasSent = true;
    }
  }
}
