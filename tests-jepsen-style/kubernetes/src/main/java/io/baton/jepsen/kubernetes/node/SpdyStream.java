package io.baton.jepsen.kubernetes.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.SpdyDataFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.SpdyFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.SpdyPingFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.SpdyStreamFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.SpdySynStreamFrame;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;

/** One stream of a SPDY connection, with blocking methods. Kubernetes uses no flow control. */
final class SpdyStream {
  private static final byte[] END = {};

  private final Channel channel;
  private final SpdySynStreamFrame request;
  private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();

  private SpdyStream(Channel channel, SpdySynStreamFrame request) {
    this.channel = channel;
    this.request = request;
  }

  String header(String name) {
    return request.headers().getAsString(name);
  }

  /** Copies the peer's data to the target until the peer ends the stream. */
  void receive(OutputStream target) throws IOException, InterruptedException {
    for (byte[] data = received.take(); data.length > 0; data = received.take()) {
      target.write(data);
      target.flush();
    }
  }

  /** Sends all data of the source, and ends the stream. */
  void respond(InputStream source) throws IOException, InterruptedException {
    try {
      copy(source, channel, data -> new DefaultSpdyDataFrame(request.streamId(), data));
    } finally {
      respond("");
    }
  }

  /** Sends the text, and ends the stream. */
  void respond(String text) throws InterruptedException {
    send(
        channel,
        new DefaultSpdyDataFrame(request.streamId(), Unpooled.copiedBuffer(text, UTF_8))
            .setLast(true));
  }

  static void copy(InputStream source, Channel channel, Function<ByteBuf, Object> frame)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[8192];
    for (int count = source.read(buffer);
        count > 0 && channel.isActive();
        count = source.read(buffer)) {
      send(channel, frame.apply(Unpooled.copiedBuffer(buffer, 0, count)));
    }
  }

  static void send(Channel channel, Object message) throws InterruptedException {
    var unused = channel.writeAndFlush(message).await();
  }

  /** Accepts the streams of a connection, and passes them to a session on the event loop. */
  static final class Demultiplexer extends SimpleChannelInboundHandler<SpdyFrame> {
    private final Consumer<SpdyStream> session;
    private final Map<Integer, SpdyStream> streams = new HashMap<>();

    Demultiplexer(Consumer<SpdyStream> session) {
      this.session = session;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, SpdyFrame frame) {
      if (frame instanceof SpdyPingFrame) {
        var unused = context.writeAndFlush(frame);
      } else if (frame instanceof SpdySynStreamFrame request) {
        SpdyStream stream = new SpdyStream(context.channel(), request);
        streams.put(request.streamId(), stream);
        var reply = new DefaultSpdySynReplyFrame(request.streamId());
        // Netty omits an empty header block, which Go's decoder requires.
        reply.headers().set("server", "kubelet");
        var unused = context.writeAndFlush(reply);
        session.accept(stream);
      } else if (frame instanceof SpdyStreamFrame part && streams.containsKey(part.streamId())) {
        SpdyStream stream = requireNonNull(streams.get(part.streamId()));
        if (part instanceof SpdyDataFrame data && data.content().isReadable()) {
          stream.received.add(ByteBufUtil.getBytes(data.content()));
        }
        if (part.isLast() || part instanceof SpdyRstStreamFrame) {
          stream.received.add(END);
          streams.remove(part.streamId());
        }
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      streams.values().forEach(stream -> stream.received.add(END));
    }
  }
}
