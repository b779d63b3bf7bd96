package io.baton.coordinator.raft;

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
 * A client TLS context that gives each new Ratis connection the current certificate and key. Ratis shades Netty, so the context in {@code io.baton.tls} cannot be used.
 */
final class RaftClientContext extends SslContext {
  private final Supplier<SslContext> present;

  RaftClientContext(Credentials credentials) {
    present =
        credentials.following(
            keys -> {
              SslContextBuilder builder =
                  GrpcSslContexts.forClient().protocols(Keys.PROTOCOLS).trustManager(keys.trust());
              keys.key().ifPresent(key -> builder.keyManager(key, keys.chain()));
              return builder.build();
            });
    var unused = present.get(); // warm up, since the first build is slow
  }

  @Override
  public boolean isClient() {
    return true;
  }

  @Override
  public List<String> cipherSuites() {
    return present.get().cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // gRPC calls this method
  public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return present.get().applicationProtocolNegotiator();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator memory) {
    return present.get().newEngine(memory);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator memory, String host, int port) {
    return present.get().newEngine(memory, host, port);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return present.get().sessionContext();
  }
}
