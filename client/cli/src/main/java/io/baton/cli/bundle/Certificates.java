package io.baton.cli.bundle;

import io.baton.tls.CredentialFiles;
import io.baton.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Tells which CA a certificate is from. Expiry plays no part, because a renewal may come late. */
public final class Certificates {
  private Certificates() {}

  /** Returns the certificates in a file, or none if it is missing or damaged. */
  public static List<X509Certificate> in(Path file) {
    try {
      return Files.isRegularFile(file)
          ? Pem.certificates(CredentialFiles.readPem(file))
          : List.of();
    } catch (IOException | GeneralSecurityException unusable) {
      return List.of();
    }
  }

  /** Returns the first certificate in the file that is not a CA's. */
  public static Optional<X509Certificate> leafIn(Path file) {
    return in(file).stream().filter(each -> each.getBasicConstraints() < 0).findFirst();
  }

  /** Returns whether one of the CAs has signed the certificate. */
  public static boolean isSigned(X509Certificate certificate, List<X509Certificate> authorities) {
    return authorities.stream().anyMatch(authority -> isSignedBy(certificate, authority));
  }

  /** Returns whether a CA is in both lists, possibly with different certificates. */
  public static boolean shareAuthority(List<X509Certificate> some, List<X509Certificate> others) {
    return some.stream()
        .anyMatch(
            one -> others.stream().anyMatch(o -> o.getPublicKey().equals(one.getPublicKey())));
  }

  private static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException otherKey) {
      return false;
    }
  }
}
