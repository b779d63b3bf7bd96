package io.baton.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.baton.tls.Keys;
import io.baton.tls.authority.Authority;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
final class HttpsTest {
  @Test
  void anyClientGetsTheStatusButOnlyAnAuthorizedClientGetsTheBody(@TempDir Path directory)
      throws Exception {
    Instant end = Instant.now().plusSeconds(3_600);
    Authority.create(directory.resolve("ca"), end)
        .issue("own", List.of("127.0.0.1"), end, directory.resolve("own"));
    Authority.create(directory.resolve("other"), end)
        .issue("own", List.of(), end, directory.resolve("foreign"));
    Credentials own = Credentials.in(directory.resolve("own"));
    Keys foreign = Credentials.in(directory.resolve("foreign")).keys();

    List<String> audit = new CopyOnWriteArrayList<>();
    List<String> readers = new CopyOnWriteArrayList<>(List.of("own"));
    try (HttpServerPort port =
        new HttpServerPort(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Duration.ofMinutes(1),
            new PageAuthorizer(own, (name, page) -> readers.contains(name), new Audit(audit::add)),
            (method, uri) -> new HttpServerPort.JsonResponse(503, "members"))) {
      assertThat(getRole(port, SocketFactory.getDefault()))
          .contains(" 503 ")
          .doesNotContain("members");
      assertThat(getRole(port, tls(own.keys(), List.of())))
          .contains(" 503 ")
          .doesNotContain("members");
      assertThat(getRole(port, tls(own.keys(), List.of(foreign))))
          .contains(" 403 ")
          .doesNotContain("members");
      assertThat(getRole(port, tls(own.keys(), List.of(own.keys())))).contains(" 503 ", "members");
      assertThat(audit)
          .singleElement()
          .asString()
          .contains("refused", "read /role", "is not a client certificate from a trusted CA");

      readers.clear();
      assertThat(getRole(port, tls(own.keys(), List.of(own.keys()))))
          .contains(" 503 ", "no known role")
          .doesNotContain("members");
      assertThat(audit.get(1)).startsWith("refused who=\"own\" from=127.0.0.1");

      PageAuthorizer authorizer =
          new PageAuthorizer(own, (name, page) -> readers.contains(name), new Audit(audit::add));
      port.route(
          "/role",
          authorizer.restrict(request ->
              CompletableFuture.completedFuture(
                  RouteResponse.json(200, "for " + request.authenticatedName().orElseThrow()))));
      assertThat(getRole(port, SocketFactory.getDefault())).contains(" 403 ");
      assertThat(getRole(port, tls(own.keys(), List.of(own.keys()))))
          .contains(" 403 ", "no known role");
      readers.add("own");
      assertThat(getRole(port, tls(own.keys(), List.of(own.keys())))).contains(" 200 ", "for own");
    }
  }

  private static SocketFactory tls(Keys server, List<Keys> presented) throws IOException {
    SslContextBuilder builder =
        SslContextBuilder.forClient().sslProvider(SslProvider.JDK).trustManager(server.trust());
    presented.forEach(keys -> builder.keyManager(keys.key().orElseThrow(), keys.chain()));
    return ((JdkSslContext) builder.build()).context().getSocketFactory();
  }

  private static String getRole(HttpServerPort port, SocketFactory sockets) throws IOException {
    try (Socket socket = sockets.createSocket("127.0.0.1", port.portNumber())) {
      socket.getOutputStream().write("GET /role HTTP/1.1\r\n\r\n".getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
