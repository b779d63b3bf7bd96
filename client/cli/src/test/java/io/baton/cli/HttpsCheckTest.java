package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.baton.agent.health.Checks;
import io.baton.tls.CertifiedKey;
import io.baton.tls.CredentialDirectory;
import io.baton.tls.Pem;
import io.baton.tls.authority.Authority;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the agent's {@code http} check over TLS. Only this module can issue certificates. */
final class HttpsCheckTest {
  private static final String NAME = "shop.example.com";

  @Test
  void theCertificateIsVerifiedUnlessTheCheckTrustsAny(@TempDir Path directory) throws Exception {
    Instant until = Instant.now().plus(Duration.ofDays(1));
    Authority authority = Authority.create(directory.resolve("ca"), until);
    String ca = Files.writeString(directory.resolve("ca.pem"), authority.trusted()).toString();
    HttpsServer server = start(authority.issueFiles("shop", List.of(NAME), until));
    URI uri = URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/");
    try {
      Checks.http(uri, Map.of("tls-trust", ca, "tls-server-name", NAME)).run();
      Checks.http(uri, Map.of("tls-trust", "any")).run();

      for (var partial : List.of(Map.of("tls-trust", ca), Map.of("tls-server-name", NAME))) {
        assertThatThrownBy(Checks.http(uri, partial)::run).hasCauseInstanceOf(SSLException.class);
      }
      assertThatThrownBy(Checks.http(uri, Map.of("tls-trust", ca + ".missing"))::run)
          .hasMessageContaining("cannot load the certificates of tls-trust");
    } finally {
      server.stop(0);
    }
  }

  private static HttpsServer start(Map<String, String> files) throws Exception {
    CertifiedKey key =
        CertifiedKey.of(
            files.getOrDefault(CredentialDirectory.KEY, ""),
            Pem.certificates(files.getOrDefault(CredentialDirectory.CERTIFICATE, "")));
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("server", key.key(), new char[0], key.chain().toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    return server;
  }
}
