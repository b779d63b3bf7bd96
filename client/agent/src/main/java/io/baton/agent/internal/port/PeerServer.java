package io.baton.agent.internal.port;

import io.baton.agent.InvalidSettingException;
import io.baton.agent.internal.identity.SettingFailures;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.http.ResilientEventLoops;
import io.baton.http.ResilientServerChannel;
import io.baton.proto.v1.AgreeRequest;
import io.baton.proto.v1.AgreeResponse;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import io.baton.tls.TlsOrPlain;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The gRPC server that handles promise requests from other members of the agent's groups. */
final class PeerServer implements AutoCloseable {
  private static final int MAX_MESSAGE_BYTES = 64 * 1024;
  private static final int MAX_CALLS_PER_CONNECTION = 64;
  private static final int PING_SECONDS = 5;
  private static final int IDLE_SECONDS = 60;

  private final Server server;

  private final EventLoopGroup network;

  private PeerServer(EventLoopGroup network, Server server) {
    this.network = network;
    this.server = server;
  }

  /**
   * Starts the server.
   *
   * @throws UncheckedIOException if the port cannot be opened
   */
  static PeerServer start(
      PeerSettings settings,
      PeerAuthorizer authorizer,
      PeerConnections connections,
      Executor executor,
      PeerHandler handler) {
    Credentials credentials = authorizer.credentials();
    if (credentials.isSecure() && !credentials.canServe()) {
      throw new InvalidSettingException(
          "peers",
          "other members connect with TLS, so this member needs a certificate for "
              + settings.address());
    }
    if (!credentials.isSecure()) {
      settings.requirePlaintextAllowed();
    }
    HostPort bind = HostPort.parse(settings.bind());
    EventLoopGroup network = ResilientEventLoops.create(2, "baton-peers", error -> {});
    try {
      return new PeerServer(
          network,
          TlsOrPlain.at(
                  new InetSocketAddress(bind.host(), bind.port()), credentials, connections::admit)
              .bossEventLoopGroup(network)
              .workerEventLoopGroup(network)
              .channelType(ResilientServerChannel.class)
              .intercept(authorizer)
              .intercept(connections)
              .maxConnectionIdle(IDLE_SECONDS, TimeUnit.SECONDS)
              .maxInboundMessageSize(MAX_MESSAGE_BYTES)
              .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
              .permitKeepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
              .permitKeepAliveWithoutCalls(true)
              .executor(executor)
              .addService(new PeerEndpoint(authorizer, handler))
              .build()
              .start());
    } catch (IOException e) {
      var _ = network.shutdownGracefully(100, 1_000, TimeUnit.MILLISECONDS);
      throw SettingFailures.ioError("peers", "cannot listen on " + settings.bind(), e);
    }
  }

  private static final class PeerEndpoint extends PeerServiceGrpc.PeerServiceImplBase {
    private final PeerAuthorizer authorizer;
    private final PeerHandler handler;

    PeerEndpoint(PeerAuthorizer authorizer, PeerHandler handler) {
      this.authorizer = authorizer;
      this.handler = handler;
    }

    @Override
    public void agree(AgreeRequest request, StreamObserver<AgreeResponse> out) {
      Optional<Status> refusal = authorizer.checkAccess(request.getGroup(), request.getMember());
      if (refusal.isPresent()) {
        out.onError(refusal.get().asRuntimeException());
        return;
      }
      out.onNext(request.getProbedIncarnation().isEmpty() ? promise(request) : probe(request));
      out.onCompleted();
    }

    private AgreeResponse promise(AgreeRequest request) {
      PromiseResponse promise = handler.promise().apply(decode(request, request.getIncarnation()));
      return AgreeResponse.newBuilder()
          .setPromisedMillis(promise.millis())
          .setRefusal(promise.refusal())
          .setPermitsRestart(promise.permitsRestart())
          .build();
    }

    private AgreeResponse probe(AgreeRequest request) {
      boolean addressed =
          handler.isAddressee().test(decode(request, request.getProbedIncarnation()));
      return AgreeResponse.newBuilder()
          .setProbed(true)
          .setRefusal(addressed ? "" : "the request is for another cluster, member or incarnation")
          .build();
    }

    private static PromiseRequest decode(AgreeRequest request, String incarnation) {
      return new PromiseRequest(
          request.getClusterId(),
          request.getGroup(),
          request.getMember(),
          request.getEpoch(),
          request.getPeer(),
          incarnation);
    }
  }

  /** Shuts the server down, and returns immediately. */
  @Override
  public void close() {
    server.shutdownNow();
    var _ = network.shutdownGracefully(100, 1_000, TimeUnit.MILLISECONDS);
  }
}
