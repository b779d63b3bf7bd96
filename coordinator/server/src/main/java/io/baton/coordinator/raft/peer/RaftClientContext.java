package io.baton.coordinator.raft.peer;

import io.baton.tls.Credentials;
import io.baton.tls.Keys;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;

/**
 * A client TLS context that gives each new Ratis connection the current certificate and key. Ratis
 * shades Netty, so the context in {@code io.baton.tls} cannot be used.
 */
final class RaftClientContext extends SslContext {
  private final Supplier<SslContext> current;

  RaftClientContext(Credentials credentials) {
    current = credentials.cachePerKeys(keys -> builder(keys).build());
    var _ = current.get(); // warm up, since the first build is slow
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
