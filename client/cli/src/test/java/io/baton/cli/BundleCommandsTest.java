package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.bundle.Certificates;
import io.baton.cli.bundle.CoordinatorHost;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.Pem;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The offline subcommands: {@code bundle cluster}, {@code certs renew}, and reading a bundle. */
@Tag(Tier.GATE)
@Tag(Area.OPERATIONS)
final class BundleCommandsTest {
  @TempDir Path directory;

  @Test
  void noBundleContainsTheKeyOfTheCa() throws IOException {
    assertThat(withCa("bundle cluster n1 n2 n3").code()).isZero();

    assertThat(names())
        .containsExactly(
            "admin",
            "baton-ca",
            "coordinator-n1.bundle",
            "coordinator-n2.bundle",
            "coordinator-n3.bundle");
    String keyLine = Files.readAllLines(directory.resolve("baton-ca/ca.key")).get(2);
    for (String id : List.of("n1", "n2", "n3")) {
      assertThat(directory.resolve("coordinator-" + id + ".bundle"))
          .content()
          .doesNotContain(keyLine);
    }
    assertThat(bundle("n2").file("baton.yaml"))
        .contains("id: \"n2\"\n  data-dir", "{bind: \"0.0.0.0:7002\", advertise: \"n2:7002\"}");
  }

  @Test
  void theAdminsCredentialsSupplyTheEndpointsUnlessOthersAreGiven() throws IOException {
    try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String listed = "127.0.0.1:" + first.getLocalPort();
      String given = "127.0.0.1:" + second.getLocalPort();
      withCa("bundle cluster " + listed);
      String admin = directory.resolve("admin").toString();
      String[] line = {"groups", "--timeout", "300ms"};
      Map<String, String> both = Map.of("BATON_CREDENTIALS", admin, "BATON_ENDPOINTS", given);

      assertThat(CommandRun.withEnvironment(Map.of("BATON_CREDENTIALS", admin), line).err())
          .contains(listed);
      assertThat(CommandRun.withEnvironment(both, line).err()).contains(given);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "N1.example.com n2.example.com, n1 n2",
    "db.a.example db.b.example, db.a.example db.b.example",
    "10.0.0.7 fd00::8 [fd00::9]:7100, n1 n2 n3",
    "localhost:7000 localhost:7010, n1 n2",
    "east=10.0.0.1, east"
  })
  void idsFollowFromTheHosts(String hosts, String ids) {
    assertThat(CoordinatorHost.parse(List.of(hosts.split(" ", -1))))
        .extracting(CoordinatorHost::id)
        .containsExactly(ids.split(" ", -1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1 n1 n3",
        "n1,n2,n3",
        "n1 n2 a_b",
        "n1 n2 127.0.0.1",
        "a=n1 a=n2",
        "../x=n1",
        "0.0.0.0",
        "n1 [fe80::1%eth0]",
        "n1 --name Prod"
      })
  void hostsThatCannotFormAClusterLeaveNoFile(String hosts) throws IOException {
    assertThat(withCa("bundle cluster " + hosts).code()).isEqualTo(2);
    assertThat(names()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"baton-ca", "admin", "coordinator-n3.bundle"})
  void nothingIsWrittenIfAnyOutputExists(String name) throws IOException {
    Files.writeString(directory.resolve(name), "mine");

    assertThat(withCa("bundle cluster n1 n2 n3").code()).isEqualTo(5);

    assertThat(names()).containsExactly(name);
    assertThat(directory.resolve(name)).hasContent("mine");
  }

  @Test
  void renewalCoversDeletedBundlesAndDirectoriesFromEarlierReleases() throws Exception {
    withCa("bundle cluster n1 n2 n3");
    withCa("certs issue web --host w1,10.0.0.9 --to " + directory.resolve("keys/web"));
    Path ca = directory.resolve("baton-ca");
    Instant soon = Instant.now().plusSeconds(60);
    Authority.in(ca).issue("old", List.of("o1"), soon, directory.resolve("old"));
    Authority.create(directory.resolve("other-ca"), soon)
        .issue("foreign", List.of(), soon, directory.resolve("foreign"));
    Authority.in(ca).issue("admin", List.of(), soon, directory.resolve("admin.bak"));
    X509Certificate backup = leaf("admin.bak");
    Bundle before = bundle("n1");
    X509Certificate web = leaf("keys/web");
    X509Certificate foreign = leaf("foreign");
    String trusted = Files.readString(ca.resolve("ca.crt"));
    Files.delete(directory.resolve("coordinator-n1.bundle"));

    assertThat(withCa("certs renew").code()).isZero();

    assertThat(bundle("n1").file("tls.key")).isNotEqualTo(before.file("tls.key"));
    assertThat(bundle("n1").file("baton.yaml")).isEqualTo(before.file("baton.yaml"));
    assertThat(leaf("keys/web").getPublicKey()).isNotEqualTo(web.getPublicKey());
    assertThat(Authority.hostsIn(directory.resolve("keys/web"), "web"))
        .containsExactly("w1", "10.0.0.9");
    assertThat(leaf("old").getNotAfter()).isAfter(soon);
    assertThat(Authority.hostsIn(directory.resolve("old"), "old")).containsExactly("o1");
    assertThat(leaf("foreign")).isEqualTo(foreign);
    assertThat(leaf("admin.bak")).isEqualTo(backup);
    assertThat(ca.resolve("ca.crt")).hasContent(trusted);
  }

  @Test
  void renewalWritesNoKeyToADirectoryThatIsNowSomeoneElses(@TempDir Path shared)
      throws IOException {
    withCa("certs init");
    withCa("certs issue ann --to " + directory.resolve("out"));
    withCa("certs issue bob --to " + directory.resolve("out"));
    withCa("certs issue eve --to " + shared);
    Files.writeString(shared.resolve("tls.key"), "bait");
    Path copy = Files.createDirectory(directory.resolve("bob"));
    Files.copy(directory.resolve("out/tls.crt"), copy.resolve("tls.crt"));
    Files.writeString(copy.resolve("tls.key"), "bait");

    assertThat(withCa("certs renew").code()).isZero();
    assertThat(withCa("certs renew").code()).isZero();

    assertThat(
            Stream.of("ann", "out", "eve")
                .map(each -> leaf(each).getSubjectX500Principal().getName()))
        .containsExactly("CN=ann", "CN=bob", "CN=eve");
    assertThat(shared.resolve("tls.key")).hasContent("bait");
    assertThat(copy.resolve("tls.key")).hasContent("bait");
    assertThat(withCa("certs renew carl").code()).isEqualTo(6);
  }

  @Test
  void aRenewedCaAndTheOldOneTrustEachOthersCertificates() throws Exception {
    withCa("certs init --valid 10d");
    withCa("certs issue web --to " + directory.resolve("web"));
    try (Credentials old = Credentials.in(directory.resolve("web"))) {
      assertThat(withCa("certs renew").out()).contains("Renewed the CA");

      assertThat(leaf("web").getNotAfter()).isAfter(Instant.now().plus(Duration.ofDays(364)));
      try (Credentials renewed = Credentials.in(directory.resolve("web"))) {
        old.keys().trust().checkClientTrusted(chain(renewed), "EC");
        renewed.keys().trust().checkClientTrusted(chain(old), "EC");
      }
    }
  }

  @Test
  void anExpiredCaIsRenewed() throws Exception {
    withCa("bundle cluster n1");
    Path ca = directory.resolve("baton-ca");
    var _ = Authority.in(ca).extend(Instant.now().minusSeconds(60));

    assertThat(withCa("certs renew").code()).isZero();

    assertThat(Certificates.in(directory.resolve("admin/ca.crt")))
        .singleElement()
        .satisfies(X509Certificate::checkValidity);
  }

  @Test
  void anOddBundleIsRefusedWithoutShowingItsKey() throws IOException {
    withCa("bundle cluster n1");
    String text = Files.readString(directory.resolve("coordinator-n1.bundle"));
    String keyLine = bundle("n1").file("tls.key").lines().toList().get(2);
    Path target = directory.resolve("target");

    for (String odd :
        List.of(
            "",
            "[]",
            "\u001f\u008b\b\0",
            "{\"kind\": \"service\"}",
            "[".repeat(100_000),
            text.substring(0, text.length() - 3),
            text + text,
            text + " ".repeat(2 << 20),
            text.replace("\"baton-bundle\": \"1\"", "\"baton-bundle\": \"2\""),
            text.replace("\"baton.yaml\":", "\"../baton.yaml\":"),
            text.replace("\"name\": \"n1\"", "\"name\": \"../n1\""))) {
      CommandRun run = CommandRun.withStdin(odd, "install", "-", "--to", target.toString());

      assertThat(run.code()).as(run.err()).isEqualTo(2);
      assertThat(run.err()).contains("is not a usable bundle").doesNotContain(keyLine);
    }
    assertThat(target).doesNotExist();
  }

  @Test
  void aBundleInUtf16IsRead() throws IOException {
    withCa("bundle cluster n1");
    Bundle before = bundle("n1");
    Path file = directory.resolve("coordinator-n1.bundle");
    Files.writeString(file, Files.readString(file), StandardCharsets.UTF_16);

    assertThat(bundle("n1")).isEqualTo(before);
  }

  @Test
  void endpointsInUtf16AreRefusedWithTheCause() throws IOException {
    withCa("bundle cluster n1");
    Path file = directory.resolve("baton-ca/endpoints");
    Files.writeString(file, Files.readString(file), StandardCharsets.UTF_16);

    assertThat(withCa("certs renew").err()).contains("endpoints: the file is UTF-16 or binary");
    assertThat(directory.resolve("admin/endpoints")).hasContent("n1:7000");
  }

  @Test
  void aNewLayoutKeepsKnownIdsAndAddressesAndOutlastsARenewal() throws IOException {
    withCa("bundle cluster 10.0.0.1 10.0.0.2 10.0.0.3");

    assertThat(withCa("bundle layout n1 n1").code()).isEqualTo(2);
    assertThat(withCa("bundle layout 10.0.0.3 n1 n4").code()).isZero();
    assertThat(withCa("certs renew").out()).doesNotContain("coordinator-n2");

    for (String id : List.of("n1", "n3", "n4")) {
      assertThat(bundle(id).file("baton.yaml"))
          .contains("10.0.0.1:7002", "10.0.0.3:7002", "n4:7002", "admin: admin")
          .doesNotContain("n2");
    }
    assertThat(directory.resolve("admin/endpoints"))
        .hasContent("10.0.0.3:7000,10.0.0.1:7000,n4:7000");
  }

  @Test
  void aSharedNameOutlastsRenewalsAndNewLayoutsUntilItIsReplaced() throws Exception {
    assertThat(withCa("bundle cluster n1 --shared-name lb:7000").code()).isEqualTo(2);
    assertThat(names()).isEmpty();
    withCa("bundle cluster n1 --shared-name lb,10.0.0.9");
    assertThat(certifiedHosts("n1")).containsExactly("n1", "lb", "10.0.0.9");
    assertThat(bundle("n1").host()).isEqualTo("n1");

    withCa("bundle layout n1 n2");
    withCa("certs issue web --host w1 --to " + directory.resolve("web"));
    assertThat(withCa("certs renew --shared-name lb:7000").code()).isEqualTo(2);
    assertThat(withCa("certs renew").code()).isZero();
    assertThat(certifiedHosts("n2")).containsExactly("n2", "lb", "10.0.0.9");
    assertThat(Authority.hostsIn(directory.resolve("web"), "web")).containsExactly("w1");

    withCa("certs renew --shared-name localhost");
    assertThat(certifiedHosts("n1")).containsExactly("n1", "localhost");
    withCa("certs renew --shared-name ");
    assertThat(certifiedHosts("n1")).containsExactly("n1");
  }

  private List<String> certifiedHosts(String id) throws Exception {
    return Pem.certificates(bundle(id).file("tls.crt")).get(0).getSubjectAlternativeNames().stream()
        .map(name -> name.get(1).toString())
        .toList();
  }

  private CommandRun withCa(String line) {
    return CommandRun.of((line + " --ca " + directory.resolve("baton-ca")).split(" ", -1));
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private Bundle bundle(String id) throws IOException {
    try (InputStream in =
        Files.newInputStream(directory.resolve("coordinator-" + id + ".bundle"))) {
      return Bundle.read(in);
    }
  }

  private X509Certificate leaf(String name) {
    return Certificates.leafIn(directory.resolve(name + "/tls.crt")).orElseThrow();
  }

  private static X509Certificate[] chain(Credentials credentials) {
    return credentials.keys().chain().toArray(X509Certificate[]::new);
  }
}
