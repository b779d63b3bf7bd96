package io.baton.coordinator.rpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Cuts the description of a status. One that repeats a long request, as gRPC's health service does,
 * is more than a client takes in a header: that ends its connection, with every call on it.
 */
final class StatusTruncator implements ServerInterceptor {
  /**
   * A client takes 8 KB. A byte of this may take three there; the rest is for {@link GrpcErrors}.
   */
  private static final int MOST_BYTES = 600;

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
    return text == null ? status : status.withDescription(cut(text, MOST_BYTES));
  }

  /** The whole characters that fit into so many bytes of UTF-8, and a mark if there were more. */
  static String cut(String text, int mostBytes) {
    CharBuffer rest = CharBuffer.wrap(text);
    CoderResult result =
        StandardCharsets.UTF_8
            .newEncoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .encode(rest, ByteBuffer.allocate(mostBytes), true);
    return result.isOverflow() ? text.substring(0, rest.position()) + "..." : text;
  }
}
