package io.baton.tls;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/**
 * A client {@link SslContext} that uses the current keys for each new connection, so that no TLS
 * session from older keys is resumed.
 */
final class ClientContext extends SslContext {
  private final Supplier<SslContext> current;

  ClientContext(Credentials credentials) {
    current = credentials.cachePerKeys(keys -> builder(keys).build());
    var _ = current.get(); // building the first context is slow, so do it now
  }

  static SslContextBuilder builder(Keys keys) {
    SslContextBuilder builder =
        GrpcSslContexts.forClient().protocols(Keys.PROTOCOLS).trustManager(keys.trust());
    keys.key().ifPresent(key -> builder.keyManager(key, keys.chain()));
    return builder;
  }

  @Override
  public boolean isClient() {
    return true;
  }

  @Override
  public List<String> cipherSuites() {
    return current.get().cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // gRPC calls this method
  public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return current.get().applicationProtocolNegotiator();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return current.get().newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
    return current.get().newEngine(allocator, host, port);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return current.get().sessionContext();
  }
}
