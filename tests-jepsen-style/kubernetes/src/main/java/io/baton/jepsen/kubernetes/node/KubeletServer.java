package io.baton.jepsen.kubernetes.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObjectAggregator;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.spdy.SpdyVersion;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Handles one request of the API server for "kubectl logs", "exec" or "port-forward". */
final class KubeletServer extends SimpleChannelInboundHandler<FullHttpRequest> {
  static final int PORT = 10250;

  private final Kubelet kubelet;

  private KubeletServer(Kubelet kubelet) {
    this.kubelet = kubelet;
  }

  static void listen(Kubelet kubelet, String address, Path directory) throws IOException {
    Path key = directory.resolve("kubelet.key");
    Path certificate = directory.resolve("kubelet.crt");
    Commands.run(
        "openssl",
        "req",
        "-x509",
        "-newkey",
        "rsa:2048",
        "-nodes",
        "-subj",
        "/CN=kubelet",
        "-keyout",
        key.toString(),
        "-out",
        certificate.toString());
    SslContext tls =
        SslContextBuilder.forServer(certificate.toFile(), key.toFile())
            .sslProvider(SslProvider.JDK)
            .build();
    var unused =
        new ServerBootstrap()
            .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel
                        .pipeline()
                        .addLast(
                            tls.newHandler(channel.alloc()),
                            new HttpServerCodec(),
                            new HttpObjectAggregator(4096),
                            new KubeletServer(kubelet));
                  }
                })
            .bind(address, PORT)
            .syncUninterruptibly();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    Channel channel = context.channel();
    QueryStringDecoder uri = new QueryStringDecoder(request.uri());
    // The path is /OPERATION/NAMESPACE/POD[/CONTAINER].
    String[] path = uri.path().split("/", -1);
    try {
      switch (path[1]) {
        case "containerLogs" ->
            sendLog(channel, kubelet.pod(path[2], path[3]).container(path[4]), uri.parameters());
        case "exec" -> {
          ContainerProcess process =
              kubelet
                  .pod(path[2], path[3])
                  .container(path[4])
                  .process()
                  .orElseThrow(() -> new IOException("the container is not running"));
          upgrade(channel, "v4.channel.k8s.io", new ExecSession(process, uri.parameters()));
        }
        case "portForward" ->
            upgrade(
                channel,
                "portforward.k8s.io",
                new PortForwardSession(kubelet.pod(path[2], path[3]).ip()));
        default -> throw new IOException("the kubelet stand-in does not support " + path[1]);
      }
    } catch (IOException e) {
      finish(
          channel,
          new DefaultFullHttpResponse(
              HttpVersion.HTTP_1_1,
              HttpResponseStatus.BAD_REQUEST,
              Unpooled.copiedBuffer(e.getMessage(), UTF_8)));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var unused = context.close();
  }

  private static void upgrade(Channel channel, String protocol, Consumer<SpdyStream> session) {
    var response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
    response
        .headers()
        .set("Connection", "Upgrade")
        .set("Upgrade", "SPDY/3.1")
        .set("X-Stream-Protocol-Version", protocol);
    var unused = channel.writeAndFlush(response);
    channel
        .pipeline()
        .addLast(new SpdyFrameCodec(SpdyVersion.SPDY_3_1), new SpdyStream.Demultiplexer(session));
    channel.pipeline().remove(HttpServerCodec.class);
  }

  private static void sendLog(
      Channel channel, ContainerWorker container, Map<String, List<String>> query)
      throws IOException {
    Path log = container.log(query.containsKey("previous"));
    if (!Files.exists(log)) {
      throw new IOException("container " + container.name() + " has no such log yet");
    }
    Optional<Process> followed =
        container
            .process()
            .filter(process -> query.containsKey("follow"))
            .map(ContainerProcess::parent);
    List<String> command =
        new ArrayList<>(
            List.of("tail", "-n", query.getOrDefault("tailLines", List.of("+1")).get(0)));
    followed.ifPresent(process -> command.addAll(List.of("-f", "--pid=" + process.pid())));
    command.add(log.toString());
    Process tail = new ProcessBuilder(command).start();
    var unused = channel.closeFuture().addListener(closed -> tail.toHandle().destroy());
    Background.start(
        "logs",
        () -> {
          SpdyStream.send(
              channel, new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK));
          SpdyStream.copy(tail.getInputStream(), channel, DefaultHttpContent::new);
          finish(channel, LastHttpContent.EMPTY_LAST_CONTENT);
        });
  }

  private static void finish(Channel channel, Object message) {
    var unused = channel.writeAndFlush(message).addListener(ChannelFutureListener.CLOSE);
  }
}
