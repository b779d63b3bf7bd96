package io.baton.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpContent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

/**
 * A {@link ResponseStream} that writes to a Netty channel.
 *
 * @param accepted false if the stream limit was reached; the client has then received an error
 *     response, and all writes fail
 */
record ChannelResponseStream(Channel connection, HttpConnections connections, boolean accepted)
    implements ResponseStream {
  @Override
  public CompletionStage<Boolean> write(String text) {
    if (!accepted || !connection.isActive()) {
      return CompletableFuture.completedFuture(false);
    }
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    Future<?> writeTimeout = connections.scheduleTimeout(connection);
    var _ =
        connection
            .writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(text.getBytes(UTF_8))))
            .addListener(written -> {
              writeTimeout.cancel(false);
              sent.complete(written.isSuccess());
            });
    return sent;
  }

  @Override
  public void onClose(Runnable ended) {
    var _ = connection.closeFuture().addListener(closed -> ended.run());
  }

  @Override
  public void end() {
    if (accepted) {
      HttpConnections.end(connection);
    }
  }
}
