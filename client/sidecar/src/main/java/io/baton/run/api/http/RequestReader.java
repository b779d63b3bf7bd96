package io.baton.run.api.http;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.TooLongFrameException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpDecoderConfig;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMessage;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequestDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns the bytes of one connection into requests, with Netty's decoder. Not thread-safe. */
final class RequestReader implements AutoCloseable {
  private static final int MAX_BYTES = 8_192;

  private final Decoder decoder = new Decoder();
  private final EmbeddedChannel channel = new EmbeddedChannel(decoder);
  private @Nullable HttpRequest head;
  private long completeRequests;

  private static final class Decoder extends HttpRequestDecoder {
    private long begunRequests;

    Decoder() {
      super(new HttpDecoderConfig().setMaxInitialLineLength(MAX_BYTES).setMaxHeaderSize(MAX_BYTES));
    }

    @Override
    protected HttpMessage createMessage(String[] requestLine) throws Exception {
      begunRequests++;
      return super.createMessage(requestLine);
    }

    boolean hasUndecodedBytes() {
      return actualReadableBytes() > 0;
    }
  }

  void add(byte[] bytes, int count) {
    var _ = channel.writeInbound(Unpooled.copiedBuffer(bytes, 0, count));
  }

  /** Returns whether a request has begun to arrive, after {@link #next} has returned no request. */
  boolean hasPartialRequest() {
    return decoder.begunRequests > completeRequests || decoder.hasUndecodedBytes();
  }

  /**
   * Returns the next complete request.
   *
   * @throws Refusal if the input is invalid. The rest of it cannot be read then
   */
  Optional<Request> next() throws Refusal {
    for (HttpObject part = channel.readInbound(); part != null; part = channel.readInbound()) {
      try {
        requireValid(part);
        if (part instanceof HttpRequest request) {
          head = request;
        }
        HttpRequest request = head;
        if (part instanceof LastHttpContent && request != null) {
          head = null;
          completeRequests++;
          return Optional.of(convert(request));
        }
      } finally {
        ReferenceCountUtil.release(part);
      }
    }
    return Optional.empty();
  }

  private static void requireValid(HttpObject part) throws Refusal {
    Throwable failure = part.decoderResult().cause();
    if (failure instanceof TooLongFrameException) {
      throw ApiError.TOO_LARGE.because(
          "the request line and the headers may each have " + MAX_BYTES + " bytes");
    } else if (failure != null) {
      throw ApiError.BAD_REQUEST.because("the request is not valid HTTP: " + failure.getMessage());
    }
    if ((part instanceof HttpRequest request && HttpUtil.getContentLength(request, 0L) > 0)
        || (part instanceof HttpContent body && body.content().isReadable())) {
      throw ApiError.BODY_NOT_ALLOWED.because(
          "a request must have no body; put its parameters into the query");
    }
  }

  private static Request convert(HttpRequest request) throws Refusal {
    if (!request.uri().chars().allMatch(c -> c > ' ' && c <= '~')) {
      throw ApiError.BAD_REQUEST.because("the path and the query must be percent-encoded");
    }
    try {
      QueryStringDecoder target =
          QueryStringDecoder.builder().semicolonIsNormalChar(true).build(request.uri());
      return new Request(
          request.method().name(),
          target.path(),
          target.parameters(),
          HttpUtil.isKeepAlive(request));
    } catch (IllegalArgumentException e) {
      throw ApiError.BAD_REQUEST.because("invalid percent-encoding: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    var _ = channel.finishAndReleaseAll();
  }
}
