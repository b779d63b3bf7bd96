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
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Opens gRPC channels with a process's credentials. Thread-safe. */
public final class Dialer {
  /** Carries a token, behind {@link #BEARER}. */
  public static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** What stands before a token. */
  public static final String BEARER = "Bearer ";

  /** Other members serve it, and could use a token that they were shown. */
  private static final String OF_MEMBERS = "baton.v1.PeerService";

  private final Credentials credentials;
  private @Nullable ClientContext context;

  /** Loads TLS now if the credentials speak it: that takes longer than a first call may. */
  public Dialer(Credentials credentials) {
    this.credentials = credentials;
    this.context = credentials.isSecure() ? new ClientContext(credentials) : null;
  }

  /** A channel that speaks TLS if the credentials do now; it verifies the server's host name. */
  public synchronized ManagedChannel open(NettyChannelBuilder builder) {
    if (!credentials.isSecure()) {
      return builder.usePlaintext().build();
    }
    if (context == null) {
      context = new ClientContext(credentials);
    }
    Proving proving = new Proving();
    ManagedChannel channel = builder.sslContext(context).intercept(proving).build();
    proving.reconnect = channel::enterIdle;
    return channel;
  }

  /**
   * Shows the token. A connection keeps its certificate, so the first call with other keys gets a
   * new one.
   */
  private final class Proving implements ClientInterceptor {
    private volatile Runnable reconnect = () -> {};
    private final AtomicReference<Keys> connectedWith = new AtomicReference<>(credentials.keys());

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
        MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
      Keys now = credentials.keys();
      if (!connectedWith.getAndSet(now).equals(now)) {
        reconnect.run();
      }
      return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
        @Override
        public void start(ClientCall.Listener<A> listener, Metadata headers) {
          String token = credentials.token();
          if (!token.isEmpty() && !OF_MEMBERS.equals(method.getServiceName())) {
            headers.put(AUTHORIZATION, BEARER + token);
          }
          super.start(listener, headers);
        }
      };
    }
  }
}
