package io.baton.coordinator.rpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/**
 * Cuts the description of a status. One that repeats a long request, as gRPC's health service does,
 * is more than a client takes in a header: that ends its connection, with every call on it.
 */
final class ShortRefusals implements ServerInterceptor {
  /** A character may take nine bytes on the wire, and a client takes 8 KB. */
  private static final int MOST_CHARS = 600;

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return next.startCall(
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void close(Status status, Metadata trailers) {
            super.close(cut(status), trailers);
          }
        },
        headers);
  }

  private static Status cut(Status status) {
    String text = status.getDescription();
    return text == null || text.length() <= MOST_CHARS
        ? status
        : status.withDescription(text.substring(0, MOST_CHARS) + "...");
  }
}
