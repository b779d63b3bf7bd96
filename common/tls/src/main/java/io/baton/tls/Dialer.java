package io.baton.tls;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Opens gRPC channels with the credentials of this process. Thread-safe. */
public final class Dialer {
  /** The header that carries a token, prefixed with {@link #BEARER}. */
  public static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * The header by which a coordinator relates an agent's session stream and leader watch to each
   * other, although they use different connections. Its value is random, and lasts as long as the
   * agent's runtime. The sender promises to restart the watch whenever it has loaded a new
   * certificate.
   */
  public static final Metadata.Key<String> PROCESS =
      Metadata.Key.of("baton-process", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * The header with which an agent says that its {@linkplain Credentials#filesProblem files are
   * unusable}.
   */
  public static final Metadata.Key<String> UNUSABLE_FILES =
      Metadata.Key.of("baton-unusable-files", Metadata.ASCII_STRING_MARSHALLER);

  /** Tells a coordinator of 0.6.0 that the agent enforces a group's {@code max-silence}. */
  public static final Metadata.Key<String> WATCHES_WORK =
      Metadata.Key.of("baton-watches-work", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * The request header with which a client asks a follower to relay the call to the leader, instead
   * of redirecting it. Its value is {@code true}.
   */
  public static final Metadata.Key<String> RELAY =
      Metadata.Key.of("baton-relay", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * The response header with the ID of the coordinator that the client is connected to. A response
   * without headers has it in its trailers.
   */
  public static final Metadata.Key<String> COORDINATOR =
      Metadata.Key.of("baton-coordinator", Metadata.ASCII_STRING_MARSHALLER);

  /** Accompanies {@link #COORDINATOR}, with the value {@code true}, if the call was relayed. */
  public static final Metadata.Key<String> RELAYED =
      Metadata.Key.of("baton-relayed", Metadata.ASCII_STRING_MARSHALLER);

  /** The prefix of a token in the {@link #AUTHORIZATION} header. */
  public static final String BEARER = "Bearer ";

  /**
   * The service that other members provide. It never receives the token, because those members
   * could reuse it.
   */
  private static final String PEER_SERVICE = "baton.v1.PeerService";

  /** The services whose streams every client opens again after a broken connection. */
  private static final Set<String> RESUMABLE_SERVICES =
      Set.of("baton.v1.SessionService", "baton.v1.WatchService");

  private final Credentials credentials;
  private @Nullable ClientContext context;

  /**
   * Creates a dialer. If the credentials use TLS, the TLS context is initialized now, because that
   * can take longer than the timeout of the first call.
   */
  public Dialer(Credentials credentials) {
    this.credentials = credentials;
    this.context = credentials.isSecure() ? new ClientContext(credentials) : null;
  }

  /**
   * Makes a channel fail its calls once the server has been silent for 30 seconds, in spite of a
   * ping. A channel without calls sends no pings.
   */
  public static NettyChannelBuilder withKeepAlive(NettyChannelBuilder builder) {
    return builder.keepAliveTime(10, TimeUnit.SECONDS).keepAliveTimeout(20, TimeUnit.SECONDS);
  }

  /**
   * Opens a channel that uses TLS if the credentials currently do. With TLS, the server's host name
   * is verified.
   */
  public synchronized ManagedChannel open(NettyChannelBuilder builder) {
    builder.intercept(new ResetTolerance());
    if (!credentials.isSecure()) {
      return builder.usePlaintext().build();
    }
    if (context == null) {
      context = new ClientContext(credentials);
    }
    AuthInterceptor interceptor = new AuthInterceptor();
    ManagedChannel channel = builder.sslContext(context).intercept(interceptor).build();
    interceptor.channel = channel;
    return channel;
  }

  private static final class ResetTolerance implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
        MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
      return new ResetTolerantCall<>(() -> next.newCall(method, options));
    }
  }

  /**
   * Attaches the token to each call. A connection keeps the certificate it was opened with, so the
   * first call after the keys change forces a new connection.
   */
  private final class AuthInterceptor implements ClientInterceptor {
    private volatile @Nullable ManagedChannel channel;
    private final AtomicReference<Keys> connectedWith = new AtomicReference<>(credentials.keys());

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
        MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
      ManagedChannel own = Objects.requireNonNull(channel);
      Keys currentKeys = credentials.keys();
      if (!connectedWith.getAndSet(currentKeys).equals(currentKeys)) {
        own.enterIdle();
      }
      String token = PEER_SERVICE.equals(method.getServiceName()) ? "" : credentials.token();
      return RESUMABLE_SERVICES.contains(String.valueOf(method.getServiceName()))
              && !method.getType().serverSendsOneMessage()
          ? new TokenStream<>(
              credentials, own, token, () -> withToken(next.newCall(method, options), token))
          : withToken(next.newCall(method, options), token);
    }
  }

  private static <Q, A> ClientCall<Q, A> withToken(ClientCall<Q, A> call, String token) {
    return new SimpleForwardingClientCall<>(call) {
      @Override
      public void start(ClientCall.Listener<A> listener, Metadata headers) {
        if (!token.isEmpty()) {
          headers.put(AUTHORIZATION, BEARER + token);
        }
        super.start(listener, headers);
      }
    };
  }
}
