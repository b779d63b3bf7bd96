package io.baton.coordinator;

import static io.baton.testing.OpenSsl.P256;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.launch.ServerArguments;
import io.baton.coordinator.wiring.RaftWiring;
import io.baton.metrics.CertificateExpiryGauge;
import io.baton.metrics.MeterGroup;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.HelloRequest;
import io.baton.testing.Area;
import io.baton.testing.OpenSsl;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.TlsOrPlain;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which certificates from OpenSSL 3 are accepted, and that the accepted ones work. */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Timeout(300)
final class OpenSslCertificatesTest {
  private static final String CURVE = "ec -pkeyopt ec_paramgen_curve:";
  private static final String SUBJECT = "/CN=coordinator-n1";
  private static final String CA_EXPIRY = "baton.ca.end.timestamp";

  private final Path directory;
  private final Path ca;
  private final Path own;

  OpenSslCertificatesTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    ca = OpenSsl.root(directory.resolve("ca"), P256, 3);
    own = OpenSsl.issue(ca, directory.resolve("own"), P256, SUBJECT);
  }

  @ParameterizedTest
  @ValueSource(strings = {P256, CURVE + "P-384", "rsa:2048", "rsa:3072", "rsa:4096"})
  void aRenewalWithASupportedKeyServesClients(String keyType) throws Exception {
    Credentials server = coordinator();
    OpenSsl.issue(ca, own, keyType, SUBJECT);

    assertThat(server.reload()).isTrue();
    assertConnects(Credentials.in(own), server);
    assertConnects(Credentials.forCommand(own.toString()), server);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CURVE + "P-521",
        CURVE + "P-224",
        CURVE + "secp256k1",
        CURVE + "brainpoolP256r1",
        P256 + " -pkeyopt ec_param_enc:explicit",
        "rsa:512",
        "rsa-pss",
        "ed25519",
        "ed448"
      })
  void anUnusableKeyIsRefusedAndTheOldOneStaysInUse(String keyType) throws Exception {
    Credentials server = coordinator();
    Credentials client = Credentials.in(own);
    OpenSsl.issue(ca, own, keyType, SUBJECT);

    assertThatThrownBy(server::reload).hasMessageStartingWith(own + "/tls.");
    assertThatThrownBy(client::reload).hasMessageStartingWith(own + "/tls.");
    assertThatThrownBy(this::coordinator)
        .isInstanceOf(IOException.class)
        .hasMessageNotContaining("\n");
    assertThatThrownBy(() -> Credentials.forCommand(own.toString())).hasMessageContaining("/tls.");
    assertConnects(client, server);
  }

  @ParameterizedTest
  @ValueSource(strings = {CURVE + "P-521", "rsa:2048", "rsa-pss"})
  void theCaMayHaveOtherKeyTypes(String keyType) throws Exception {
    OpenSsl.issue(OpenSsl.root(ca, keyType, 3), own, P256, SUBJECT);
    assertConnects(Credentials.in(own), coordinator());
  }

  @Test
  void aCoordinatorRefusesASignatureThatClientsCannotVerify() throws Exception {
    OpenSsl.issue(OpenSsl.root(ca, "ed25519", 3), own, P256, SUBJECT);
    assertThatThrownBy(this::coordinator).hasMessageContaining("handshake");
  }

  @Test
  void aClientOnlyCertificateIsRefusedOnlyForACoordinator() throws Exception {
    Credentials server = coordinator();
    OpenSsl.issue(ca, own, P256, SUBJECT, "extendedKeyUsage=clientAuth");

    assertThatThrownBy(server::reload)
        .hasMessageContainingAll("handshake", "server authentication");
    assertConnects(Credentials.in(own), server);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/CN=web/O=Acme, CN=admin | web",
        "/CN=web/O=a\\+CN=admin | web",
        "/CN=web/O=ends with \\\\ | web",
        "/OU=ops+CN=web | web",
        "/CN=web/emailAddress=CN=admin@example.com | web",
        "/DC=com/CN=Users/CN=web | web",
        "/CN=Doe, J | Doe\\, J"
      })
  void otherAttributesOfTheSubjectDoNotChangeTheIdentity(String subject, String name)
      throws Exception {
    OpenSsl.issue(ca, own, P256, subject);
    assertThat(Credentials.in(own).keys().ownName()).isEqualTo(name);
  }

  @Test
  void theCaMetricFollowsTheIssuerThroughARotation() throws Exception {
    Path next = OpenSsl.root(directory.resolve("next"), P256, 900);
    trust(next, ca);
    Credentials credentials = Credentials.in(own);
    MeterRegistry metrics = metrics(credentials);
    assertThat(daysLeft(metrics, "baton.certificate.end.timestamp")).isEqualTo(365);
    assertThat(daysLeft(metrics, CA_EXPIRY)).isEqualTo(3);

    OpenSsl.issue(next, own, P256, SUBJECT);
    trust(next, ca);
    credentials.reload();
    assertThat(daysLeft(metrics, CA_EXPIRY)).isEqualTo(900);
  }

  @Test
  void theCaMetricIncludesTheRootAboveAnIntermediateCaWithOrWithoutACertificate() throws Exception {
    Path intermediate =
        OpenSsl.issue(ca, directory.resolve("sub"), P256, "/CN=sub", "basicConstraints=CA:TRUE");
    OpenSsl.issue(intermediate, own, P256, SUBJECT);
    trust(intermediate, ca);
    assertThat(daysLeft(metrics(Credentials.in(own)), CA_EXPIRY)).isEqualTo(3);

    Files.delete(own.resolve("tls.crt"));
    Files.delete(own.resolve("tls.key"));
    assertThat(daysLeft(metrics(Credentials.in(own)), CA_EXPIRY)).isEqualTo(3);
  }

  private void trust(Path first, Path second) throws IOException {
    Files.writeString(
        own.resolve("ca.crt"),
        Files.readString(first.resolve("tls.crt")) + Files.readString(second.resolve("tls.crt")));
  }

  private static MeterRegistry metrics(Credentials credentials) {
    MeterRegistry registry = new SimpleMeterRegistry();
    CertificateExpiryGauge.register(credentials, new MeterGroup(registry));
    return registry;
  }

  private static long daysLeft(MeterRegistry metrics, String name) {
    return Math.round(
        (metrics.get(name).gauge().value() - (double) Instant.now().getEpochSecond()) / 86_400);
  }

  private Credentials coordinator() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("baton.yaml"),
            """
            cluster: test
            node: {id: n1, data-dir: %1$s/data}
            coordinators:
              - {id: n1, raft: "127.0.0.1:7002", api: "127.0.0.1:7000", http: "127.0.0.1:7001"}
            tls: {ca: %1$s/ca.crt, cert: %1$s/tls.crt, key: %1$s/tls.key}
            """
                .formatted(own));
    ServerConfig config = Main.load(ServerArguments.parse(List.of("--config=" + file))).config();
    return RaftWiring.readTrust(config).credentials();
  }

  /** The server has no services, so UNIMPLEMENTED proves that the request has arrived. */
  private static void assertConnects(Credentials client, Credentials credentials)
      throws IOException {
    Server server =
        TlsOrPlain.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), credentials)
            .build()
            .start();
    ManagedChannel channel =
        new Dialer(client)
            .open(
                NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                    .proxyDetector(address -> null));
    try {
      assertThatThrownBy(() ->
              AdminServiceGrpc.newBlockingStub(channel).hello(HelloRequest.getDefaultInstance()))
          .hasMessageStartingWith("UNIMPLEMENTED");
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }
}
