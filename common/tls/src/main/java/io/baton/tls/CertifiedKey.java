package io.baton.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/**
 * A private key and its certificate chain.
 *
 * @param chain the key's own certificate, followed by the issuer of each certificate
 */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {
  /**
   * Finds the first certificate whose key is in the PEM text, and that certificate's issuers.
   *
   * @param certificates at least one certificate, in any order
   * @throws GeneralSecurityException if the text has no usable key for any of the certificates
   */
  public static CertifiedKey of(String keyText, List<X509Certificate> certificates)
      throws GeneralSecurityException {
    List<GeneralSecurityException> failures = new ArrayList<>();
    for (X509Certificate certificate : certificates) {
      try {
        return new CertifiedKey(Pem.key(keyText, certificate), chain(certificate, certificates));
      } catch (GeneralSecurityException e) {
        failures.add(e);
      }
    }
    throw failures.get(0);
  }

  private static List<X509Certificate> chain(X509Certificate own, List<X509Certificate> all) {
    Set<X509Certificate> chain = new LinkedHashSet<>();
    Optional<X509Certificate> next = Optional.of(own);
    while (next.isPresent()) {
      chain.add(next.get());
      X500Principal issuer = next.get().getIssuerX500Principal();
      next =
          all.stream()
              .filter(
                  each -> !chain.contains(each) && each.getSubjectX500Principal().equals(issuer))
              .findFirst();
    }
    return List.copyOf(chain);
  }

  /** Omits the key, which some providers would print. */
  @Override
  public String toString() {
    return "the key of " + chain.get(0).getSubjectX500Principal();
  }
}
