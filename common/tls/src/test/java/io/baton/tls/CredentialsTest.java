package io.baton.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.testing.Tier;
import io.baton.tls.authority.Authority;
import java.nio.charset.Charset;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.SLOW)
final class CredentialsTest {
  private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));

  private final Path own;
  private final Authority authority;

  CredentialsTest(@TempDir Path directory) throws Exception {
    own = Files.createDirectory(directory.resolve("own"));
    authority = Authority.create(directory.resolve("ca"), tomorrow);
  }

  private void issue(String name) throws Exception {
    authority.issue(name, List.of(), tomorrow, own);
  }

  @Test
  void keepsTheOldCredentialsDuringAPartialRotation() throws Exception {
    issue("old");
    Credentials credentials = Credentials.in(own);
    String old = Files.readString(own.resolve("tls.crt"));
    issue("new");
    Files.writeString(own.resolve("tls.crt"), old);

    assertThatThrownBy(credentials::reload)
        .hasMessageContaining("tls.key: does not match the certificate");
    assertThat(credentials.keys().ownName()).isEqualTo("old");

    issue("new");
    assertThat(credentials.reload()).isTrue();
    assertThat(credentials.keys().ownName()).isEqualTo("new");
  }

  @Test
  void anEmptyDirectoryDoesNotEnablePlaintext() {
    assertThatThrownBy(() -> Credentials.in(own)).hasMessageContaining("ca.crt is missing");
  }

  @Test
  void neverReturnsToPlaintextOnceACaCertificateWasLoaded() throws Exception {
    Files.createFile(own.resolve("insecure"));
    Credentials credentials = Credentials.in(own);
    assertThat(credentials.isSecure()).isFalse();

    issue("web");
    credentials.reload();
    Files.delete(own.resolve("ca.crt"));
    credentials.reload();

    assertThat(credentials.isSecure()).isTrue();
  }

  @Test
  void aNameCannotInjectASecondCommonName() throws Exception {
    issue("x,CN=admin");
    assertThat(Credentials.in(own).keys().ownName()).startsWith("x\\,");
  }

  @Test
  void aCarriageReturnDoesNotTruncateAName() throws Exception {
    issue("admin\r");
    assertThat(Credentials.in(own).keys().ownName()).isEqualTo("admin\\\r");
  }

  @Test
  void readsASec1KeyWithAByteOrderMarkAndWindowsLineEndings() throws Exception {
    issue("web");
    byte[] pkcs8 = Credentials.in(own).keys().key().orElseThrow().getEncoded();
    String sec1 =
        Pem.block("EC PRIVATE KEY", PrivateKeyInfo.getInstance(pkcs8).getPrivateKey().getOctets());
    Files.writeString(own.resolve("tls.key"), "\uFEFF" + sec1.replace("\n", "\r\n"));

    assertThat(Credentials.in(own).keys().ownName()).isEqualTo("web");
  }

  @ParameterizedTest
  @CsvSource({"tls.crt, UTF-16", "tls.key, UTF-16LE", "token, UTF-16"})
  void refusesAFileInUtf16WithItsNameAndTheCause(String name, Charset charset) throws Exception {
    issue("web");
    Files.writeString(own.resolve("token"), Tokens.create());
    Path file = own.resolve(name);
    Files.writeString(file, Files.readString(file), charset);

    assertThatThrownBy(() -> Credentials.in(own))
        .hasMessageContaining(file + ": the file is UTF-16 or binary; save it as UTF-8");
  }

  @Test
  void readsACertificateWithACommentInLatin1() throws Exception {
    issue("web");
    Path file = own.resolve("tls.crt");
    Files.writeString(file, "friendlyName: Z\u00fcrich\n" + Files.readString(file), ISO_8859_1);

    assertThat(Credentials.in(own).keys().ownName()).isEqualTo("web");
  }

  @Test
  void aNewKeyIsOwnerOnlyAndARenewalKeepsItsPermissions() throws Exception {
    Path key = own.resolve("tls.key");
    issue("web");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
        .isEqualTo("rw-------");

    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
    issue("web");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
        .isEqualTo("rw-r-----");
  }

  @Test
  void anExistingCaIsNeverOverwritten() {
    assertThatThrownBy(() -> Authority.create(own.resolveSibling("ca"), tomorrow))
        .isInstanceOf(FileAlreadyExistsException.class);
  }

  @ParameterizedTest
  @CsvSource({"ca.crt, 1024", "tls.crt, 1024", "tls.key, 1024", "token, 4"})
  void readsAFileAtItsSizeLimitAndRefusesALargerOne(String name, int limitKib) throws Exception {
    issue("web");
    Files.writeString(own.resolve("token"), Tokens.create());
    Path file = own.resolve(name);
    pad(file, limitKib * 1024);
    Credentials credentials = Credentials.in(own);

    pad(file, limitKib * 1024 + 1);
    assertThatThrownBy(credentials::reload)
        .hasMessage(file + ": the file is larger than the limit of " + limitKib + " KiB");
  }

  @ParameterizedTest
  @CsvSource({"ca.crt", "ca.key"})
  void aCaRefusesAnOversizedFile(String name) throws Exception {
    Path ca = own.resolveSibling("ca");
    pad(ca.resolve(name), (1 << 20) + 1);
    assertThatThrownBy(() -> Authority.in(ca)).hasMessageContaining(name + ": the file is larger");
  }

  private static void pad(Path file, int bytes) throws Exception {
    String text = Files.readString(file);
    Files.writeString(file, text + "\n".repeat(bytes - text.length()));
  }
}
