package io.baton.jepsen.fuzz;

import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.Keys;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;

/**
 * A client identity for fuzzing, together with the means to connect to a port.
 *
 * @param secure whether the client uses TLS; a secured port may close its connection at any time
 */
record PortClient(String name, boolean secure, Dialer dialer, SocketFactory sockets) {
  static final PortClient PLAIN =
      new PortClient("plaintext", false, new Dialer(Credentials.NONE), SocketFactory.getDefault());

  /**
   * Creates a client that uses the credentials in the given directory and is named after that
   * directory.
   */
  static PortClient of(Path directory) throws SSLException {
    Credentials credentials = Credentials.in(directory);
    Keys keys = credentials.keys();
    SslContextBuilder tls =
        SslContextBuilder.forClient().sslProvider(SslProvider.JDK).trustManager(keys.trust());
    keys.key().ifPresent(key -> tls.keyManager(key, keys.chain()));
    return new PortClient(
        directory.getFileName().toString(),
        true,
        new Dialer(credentials),
        ((JdkSslContext) tls.build()).context().getSocketFactory());
  }
}
