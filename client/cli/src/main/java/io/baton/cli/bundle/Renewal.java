package io.baton.cli.bundle;

import static io.baton.tls.CredentialDirectory.CERTIFICATE;
import static io.baton.tls.CredentialDirectory.KEY;
import static io.baton.tls.CredentialDirectory.TOKEN;

import io.baton.tls.Keys;
import io.baton.tls.PrivateFile;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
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
   * Returns the records, and the CA's other certificates in the directories beside it. Releases
   * before 0.4.0 kept no records, and wrote certificates there by default.
   */
  public List<Issuance> candidates() throws IOException, GeneralSecurityException {
    List<Issuance> all = new ArrayList<>(ca.records());
    List<X509Certificate> own = List.of(ca.authority().certificate());
    for (Path directory : CaDirectory.entries(ca.parent())) {
      Optional<X509Certificate> leaf = Certificates.leafIn(directory.resolve(CERTIFICATE));
      if (leaf.isPresent()
          && Files.exists(directory.resolve(KEY))
          && Certificates.isSigned(leaf.get(), own)
          && all.stream().noneMatch(each -> ca.output(each).equals(directory))) {
        String name = Keys.name(leaf.get());
        if (!name.contains("/")) {
          all.add(ca.inDirectory(name, Authority.hostsIn(directory, name), directory));
        }
      }
    }
    return all;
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

  /** Writes the new credentials, or returns why they are skipped and what to do. */
  public Optional<String> renew(Issuance issuance) throws IOException, GeneralSecurityException {
    Path output = ca.output(issuance);
    if (issuance.form() == Issuance.Form.SERVICE_WITH_TOKEN) {
      return repack(issuance, output);
    }
    Optional<X509Certificate> present = Certificates.leafIn(output.resolve(CERTIFICATE));
    if (present.isPresent() && !Keys.name(present.get()).equals(issuance.name())) {
      String hosts =
          issuance.hosts().isEmpty() ? "" : " --host " + String.join(",", issuance.hosts());
      return Optional.of(
          "%s now holds the certificate of %s; run: baton certs issue %s%s"
              .formatted(output, Keys.name(present.get()), issuance.name(), hosts));
    }
    ca.issue(issuance, until);
    ca.record(issuance);
    return Optional.empty();
  }

  /** Only the cluster can replace a token, so its bundle gets just the CA and the endpoints. */
  private Optional<String> repack(Issuance issuance, Path file) throws IOException {
    String token = tokenIn(file);
    if (token.isEmpty()) {
      return Optional.of(
          "its token is no longer in %s; run: baton bundle service %s --token"
              .formatted(file, issuance.name()));
    }
    PrivateFile.write(file, ca.withToken(issuance, token).toJson());
    return Optional.empty();
  }

  private static String tokenIn(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Bundle.read(in).file(TOKEN);
    } catch (NoSuchFileException | IllegalArgumentException missingOrDamaged) {
      return "";
    }
  }
}
