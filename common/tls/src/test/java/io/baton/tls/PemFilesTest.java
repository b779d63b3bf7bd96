package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.testing.OpenSsl;
import io.baton.testing.Tier;
import io.baton.tls.authority.Authority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads files that are put together from the output of {@code openssl}. */
@Tag(Tier.SLOW)
final class PemFilesTest {
  private static final Map<String, String> PARTS = new HashMap<>();

  @TempDir Path directory;

  @BeforeAll
  static void runOpenSsl(@TempDir Path work) throws Exception {
    Path root = OpenSsl.root(work.resolve("root"), OpenSsl.P256, 9);
    Path issuer =
        OpenSsl.issue(
            root,
            work.resolve("issuer"),
            OpenSsl.P256,
            "/CN=issuer",
            "basicConstraints=critical,CA:TRUE");
    Path leaf = OpenSsl.issue(issuer, work.resolve("leaf"), OpenSsl.P256, "/CN=web");
    for (Path each : List.of(root, issuer, leaf)) {
      PARTS.put(each.getFileName().toString(), Files.readString(each.resolve("tls.crt")));
      PARTS.put(each.getFileName() + "-key", Files.readString(each.resolve("tls.key")));
      PARTS.put(each.getFileName() + "-dump", OpenSsl.run(each, "x509 -in tls.crt -text"));
    }
    OpenSsl.run(
        leaf,
        "pkcs12 -export -in tls.crt -inkey tls.key -certfile ca.crt -name web -passout pass: -out all.p12");
    PARTS.put("bags", OpenSsl.run(leaf, "pkcs12 -in all.p12 -passin pass: -nodes"));
    PARTS.put("parameters", OpenSsl.run(leaf, "ecparam -name prime256v1"));
    PARTS.put("sec1-dump", OpenSsl.run(leaf, "pkey -in tls.key -traditional -text"));
    PARTS.put("public-key", OpenSsl.run(leaf, "pkey -in tls.key -pubout"));
    PARTS.put("request", OpenSsl.run(leaf, "x509 -in tls.crt -x509toreq -signkey tls.key"));
    PARTS.put("encrypted", OpenSsl.run(leaf, "pkey -in tls.key -aes128 -passout pass:secret"));
    PARTS.put(
        "encrypted-sec1",
        OpenSsl.run(leaf, "pkey -in tls.key -traditional -aes128 -passout pass:secret"));
    PARTS.put("trusted", OpenSsl.run(issuer, "x509 -in tls.crt -trustout"));
    PARTS.put("distrusted", OpenSsl.run(issuer, "x509 -in tls.crt -addreject clientAuth"));
    PARTS.put("comment", "0 s:CN = web\n# Z\u00fcrich\n-----\n");
    PARTS.put("disabled", text("issuer").replaceAll("(?m)^", "# "));
    PARTS.put("indented", text("issuer").indent(4));
    PARTS.put("unterminated", text("leaf").strip());
    PARTS.put("one-line", text("issuer").replace('\n', ' '));
    PARTS.put("windows", "\uFEFF" + text("issuer-dump").replace("\n", "\r\n"));
    PARTS.put("truncated", text("issuer").substring(0, 200) + "\n");
    PARTS.put("corrupt", text("issuer").replaceFirst("\nMII.*", ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "leaf issuer leaf-key",
        "leaf leaf-key issuer",
        "leaf-key leaf issuer",
        "issuer leaf-key leaf",
        "root leaf-key issuer leaf",
        "leaf root issuer leaf-key",
        "leaf leaf issuer leaf-key",
        "leaf-dump parameters sec1-dump issuer-dump",
        "bags",
        "leaf request public-key encrypted issuer leaf-key",
        "comment leaf comment issuer comment leaf-key comment",
        "leaf indented leaf-key",
        "unterminated issuer leaf-key",
        "leaf one-line leaf-key",
        "leaf windows leaf-key",
        "leaf trusted leaf-key",
        "root-key leaf-key leaf issuer"
      })
  void oneFileCanHoldTheKeyAndTheChain(String parts) throws Exception {
    write("root", parts);

    assertThat(Credentials.in(directory).keys().ownName()).isEqualTo("web");
    assertThat(Authority.hostsIn(directory, "web")).containsExactly("127.0.0.1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"disabled root", "root disabled", "root distrusted", "root truncated"})
  void aCaThatIsNotInEffectIsNotTrusted(String parts) throws Exception {
    assertThat(Pem.certificates(text(parts))).isEqualTo(Pem.certificates(text("root")));
  }

  @ParameterizedTest
  @CsvSource({
    "leaf encrypted, tls.key: is encrypted",
    "leaf encrypted-sec1, tls.key: is encrypted",
    "leaf parameters, tls.key: contains no private key",
    "leaf root-key, tls.key: does not match",
    "request leaf-key, tls.crt: contains no certificate",
    "comment corrupt leaf leaf-key, tls.crt: the certificate at line 4 is invalid",
    "truncated leaf leaf-key, tls.crt: the certificate at line 1 is invalid"
  })
  void anErrorNamesTheFileAndTheCause(String parts, String error) throws Exception {
    write("root", parts);

    assertThatThrownBy(() -> Credentials.in(directory)).hasMessageContaining(error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"root root-key", "issuer root-key root"})
  void aCaPassesOnItsCertificatesButNeverItsKey(String parts) throws Exception {
    Files.writeString(directory.resolve("ca.crt"), text(parts));
    Files.writeString(directory.resolve("ca.key"), text(parts));
    Path issued = directory.resolve("issued");

    Authority.in(directory).issue("web", List.of(), Instant.now().plus(Duration.ofDays(1)), issued);

    assertThat(issued.resolve("ca.crt")).hasContent(text(parts.replace(" root-key", "")));
    assertThat(Credentials.in(issued).keys().ownName()).isEqualTo("web");
  }

  private void write(String authorities, String own) throws Exception {
    Files.writeString(directory.resolve("ca.crt"), text(authorities));
    Files.writeString(directory.resolve("tls.crt"), text(own));
    Files.writeString(directory.resolve("tls.key"), text(own));
  }

  private static String text(String parts) {
    return Arrays.stream(parts.split(" ", -1)).map(PARTS::get).collect(Collectors.joining());
  }
}
