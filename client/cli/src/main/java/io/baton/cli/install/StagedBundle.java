package io.baton.cli.install;

import static io.baton.tls.CredentialDirectory.CA;
import static io.baton.tls.CredentialDirectory.CERTIFICATE;
import static io.baton.tls.CredentialDirectory.ENDPOINTS;
import static io.baton.tls.CredentialDirectory.TOKEN;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.bundle.Certificates;
import io.baton.cli.bundle.ScratchDirectory;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.CoordinatorAddresses;
import io.baton.tls.CredentialDirectory;
import io.baton.tls.Credentials;
import io.baton.tls.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A bundle whose files are in a temporary directory, and whose credentials have been loaded. */
public final class StagedBundle implements AutoCloseable {
  private final Bundle bundle;
  private final ScratchDirectory scratch;

  private StagedBundle(Bundle bundle, ScratchDirectory scratch) {
    this.bundle = bundle;
    this.scratch = scratch;
  }

  /** Unpacks the bundle, and fails if its credentials are invalid, expired or someone else's. */
  public static StagedBundle of(Bundle bundle) throws IOException {
    StagedBundle staged =
        new StagedBundle(
            bundle, ScratchDirectory.in(Path.of(System.getProperty("java.io.tmpdir"))));
    try {
      for (Map.Entry<String, String> file : bundle.files().entrySet()) {
        Files.writeString(staged.directory().resolve(file.getKey()), file.getValue());
      }
      staged.verify();
      return staged;
    } catch (IOException | CertificateException | IllegalArgumentException e) {
      staged.close();
      String reason = String.valueOf(e.getMessage()).replace(staged.directory() + "/", "");
      throw CommandFailure.precondition(
          "cannot use the bundle of %s: %s; write a new one with: baton certs renew"
              .formatted(bundle, reason));
    }
  }

  private void verify() throws CertificateException {
    try (Credentials credentials = Credentials.in(directory())) {
      if (credentials.canServe() && !credentials.keys().ownName().equals(bundle.account())) {
        throw new CertificateException("its certificate is not that of " + bundle.account());
      }
    }
    if (bundle.kind() == Bundle.Kind.SERVICE) {
      var _ = endpoints();
    }
  }

  public Bundle bundle() {
    return bundle;
  }

  /** Returns the directory with the bundle's files. */
  public Path directory() {
    return scratch.path();
  }

  /** Returns a service's endpoints, as {@code BATON_ENDPOINTS} lists them. */
  String endpoints() {
    return String.join(",", CoordinatorAddresses.parse(List.of(bundle.file(ENDPOINTS))));
  }

  /**
   * Fails unless the bundle is a renewal of the credentials in the directory, if it has any. The
   * old and the new credentials must trust each other, since the other machines may have either.
   */
  public void requireCanReplace(Path installed) throws IOException {
    List<X509Certificate> oldCas = Certificates.in(installed.resolve(CA));
    List<X509Certificate> newCas = Certificates.in(directory().resolve(CA));
    Optional<X509Certificate> old = Certificates.leafIn(installed.resolve(CERTIFICATE));
    if (!oldCas.isEmpty()
        && !(Certificates.shareAuthority(oldCas, newCas)
            && old.stream().allMatch(each -> Certificates.isSigned(each, newCas))
            && certificate().stream().allMatch(each -> Certificates.isSigned(each, oldCas)))) {
      throw refusal(
          installed,
          "is from another CA than this bundle. It belongs to another cluster, or a step of a CA"
              + " rotation was skipped");
    }
    if (old.isPresent() && !nameOf(old.get()).equals(bundle.account())) {
      throw refusal(
          installed, "belongs to %s, not to %s".formatted(nameOf(old.get()), bundle.account()));
    }
    if (old.isPresent() && certificate().isEmpty()) {
      throw refusal(installed, "has a certificate, which a running process cannot give up");
    }
  }

  /**
   * Writes the credentials.
   *
   * @return the end of a sentence that begins with "The credentials"
   */
  public String install(Path installed) throws IOException {
    boolean isNew = !Files.exists(installed.resolve(CA));
    boolean changed = CredentialDirectory.write(installed, bundle.files());
    if (certificate().isPresent()) {
      // A token would take precedence over the certificate.
      changed |= Files.deleteIfExists(installed.resolve(TOKEN));
    }
    return (isNew ? "were installed" : changed ? "were replaced" : "are unchanged")
        + certificate()
            .map(each -> ", and are valid until " + each.getNotAfter().toInstant() + ".")
            .orElse(".");
  }

  Optional<X509Certificate> certificate() {
    return Certificates.leafIn(directory().resolve(CERTIFICATE));
  }

  private static String nameOf(X509Certificate certificate) throws IOException {
    try {
      return Keys.name(certificate);
    } catch (CertificateException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static CommandFailure refusal(Path installed, String reason) {
    return CommandFailure.precondition(
        "%s %s; to install the bundle anyway, stop the service and delete that directory"
            .formatted(installed, reason));
  }

  @Override
  public void close() throws IOException {
    scratch.close();
  }
}
