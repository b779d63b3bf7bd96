package io.baton.cli.bundle;

import static io.baton.tls.CredentialDirectory.CERTIFICATE;
import static io.baton.tls.CredentialDirectory.KEY;
import static io.baton.tls.CredentialDirectory.TOKEN;

import io.baton.tls.CertifiedKey;
import io.baton.tls.CredentialFiles;
import io.baton.tls.Keys;
import io.baton.tls.Pem;
import io.baton.tls.PrivateFile;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Issues again what a CA directory has issued, with the same names and hosts, and new keys. */
public final class Renewal {
  /** A CA that outlives the new certificates by less would soon need another round. */
  private static final Duration CA_MARGIN = Duration.ofDays(365);

  /** The validity of a new or a renewed CA. */
  public static final Duration CA_VALIDITY = Duration.ofDays(3650);

  private final CaDirectory ca;
  private final Instant until;

  /** Prepares a renewal of certificates until that time. */
  public Renewal(CaDirectory ca, Instant until) {
    this.ca = ca;
    this.until = until;
  }

  /**
   * Returns the records, and the CA's other certificates in their default directories beside it,
   * because releases before 0.4.0 kept no records. A copy under another name is left alone.
   */
  public List<Issuance> candidates() throws IOException, GeneralSecurityException {
    List<Issuance> all = new ArrayList<>(ca.records());
    List<X509Certificate> own = List.of(ca.authority().certificate());
    for (Path directory : CaDirectory.entries(ca.parent())) {
      Optional<String> name =
          holder(directory, own).filter(String.valueOf(directory.getFileName())::equals);
      if (name.isPresent() && all.stream().noneMatch(each -> ca.output(each).equals(directory))) {
        all.add(ca.inDirectory(name.get(), Authority.hostsIn(directory, name.get()), directory));
      }
    }
    return all;
  }

  /**
   * Returns whose certificate from one of the CAs the directory holds. It must hold the key too,
   * because anyone can copy a certificate into a directory of their own.
   */
  private static Optional<String> holder(Path directory, List<X509Certificate> authorities) {
    List<X509Certificate> signed =
        Certificates.in(directory.resolve(CERTIFICATE)).stream()
            .filter(
                each -> each.getBasicConstraints() < 0 && Certificates.isSigned(each, authorities))
            .toList();
    if (signed.isEmpty() || !Files.isRegularFile(directory.resolve(KEY))) {
      return Optional.empty();
    }
    try {
      CertifiedKey own = CertifiedKey.of(CredentialFiles.readPem(directory.resolve(KEY)), signed);
      return Optional.of(Keys.name(own.chain().get(0)));
    } catch (IOException | GeneralSecurityException withoutKey) {
      return Optional.empty();
    }
  }

  /** Renews the CA's own certificate if it would expire too soon, and returns whether it did. */
  public boolean extendAuthorityIfDue() throws IOException, GeneralSecurityException {
    Instant needed = until.plus(CA_MARGIN);
    if (!ca.authority().canBeExtended() || ca.authority().expiry(needed).equals(needed)) {
      return false;
    }
    ca.extend(until.plus(CA_VALIDITY));
    return true;
  }

  /** Thrown if credentials cannot be renewed. The message says why, and what to do. */
  public static final class SkippedException extends Exception {
    SkippedException(String message) {
      super(message);
    }
  }

  /** Writes the new credentials, and returns their directory or bundle. */
  public Path renew(Issuance recorded)
      throws IOException, GeneralSecurityException, SkippedException {
    if (recorded.form() == Issuance.Form.SERVICE_WITH_TOKEN) {
      return repack(recorded);
    }
    Issuance issuance =
        switch (recorded.form()) {
          case DIRECTORY -> relocate(recorded);
          case COORDINATOR -> new CurrentLayout(ca).update(recorded);
          case SERVICE, SERVICE_WITH_TOKEN -> recorded;
        };
    ca.issue(issuance, until);
    ca.record(issuance);
    if (!issuance.output().equals(recorded.output())) {
      ca.forget(recorded);
    }
    return ca.output(issuance);
  }

  /**
   * Chooses the default directory if the recorded one holds another name's credentials, or is
   * elsewhere and holds none. It may have been temporary, and belong to another user by now.
   */
  private Issuance relocate(Issuance recorded) throws GeneralSecurityException, SkippedException {
    String name = recorded.name();
    List<X509Certificate> trusted = Pem.certificates(ca.authority().trusted());
    Optional<String> holder = holder(ca.output(recorded), trusted);
    boolean isBesideCa = !Path.of(recorded.output()).isAbsolute();
    if (holder.map(name::equals).orElse(isBesideCa)) {
      return recorded;
    }
    Issuance moved = Issuance.ofDirectory(name, recorded.hosts(), name);
    if (!Files.exists(ca.output(moved), LinkOption.NOFOLLOW_LINKS)) {
      return moved;
    }
    throw new SkippedException(
        "%s no longer holds its certificate and key, and %s exists; move that directory away"
            .formatted(ca.output(recorded), ca.output(moved)));
  }

  /** Only the cluster can replace a token, so its bundle gets just the CA and the endpoints. */
  private Path repack(Issuance issuance) throws IOException, SkippedException {
    Path file = ca.output(issuance);
    String token = tokenIn(file);
    if (token.isEmpty()) {
      throw new SkippedException(
          "its token is no longer in %s; run: baton bundle service %s --token"
              .formatted(file, issuance.name()));
    }
    PrivateFile.write(file, ca.withToken(issuance, token).toJson());
    return file;
  }

  private static String tokenIn(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Bundle.read(in).file(TOKEN);
    } catch (NoSuchFileException | IllegalArgumentException missingOrDamaged) {
      return "";
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }
}
