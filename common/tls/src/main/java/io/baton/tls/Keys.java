package io.baton.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The trusted CAs of a process, and its own certificate and key if it has them. Immutable.
 *
 * <p>Names are not parsed with the JDK's {@code LdapName}, which would change identities: it
 * unescapes values, and reorders multi-valued names.
 */
public final class Keys {
  /** The enabled TLS versions, in order of preference. */
  public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  /** One attribute of an RFC 2253 name. A backslash can also escape a carriage return. */
  private static final Pattern ATTRIBUTE =
      Pattern.compile("([^=,+]++)=((?:[^\\\\,+]|\\\\.)*+)[,+]?", Pattern.DOTALL);

  private static final int DNS_NAME = 2;
  private static final int URI_NAME = 6;

  private final X509TrustManager trust;
  private final List<X509Certificate> chain;
  private final @Nullable PrivateKey key;

  Keys(List<X509Certificate> authorities, List<X509Certificate> chain, @Nullable PrivateKey key)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (X509Certificate authority : authorities) {
      store.setCertificateEntry("ca-" + store.size(), authority);
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    this.trust = (X509TrustManager) factory.getTrustManagers()[0];
    this.chain = List.copyOf(chain);
    this.key = key;
  }

  /** Returns a trust manager that accepts certificates issued by one of the trusted CAs. */
  public X509TrustManager trust() {
    return trust;
  }

  /**
   * Returns the certificate chain, starting with the process's own certificate, or an empty list if
   * it has none.
   */
  public List<X509Certificate> chain() {
    return chain;
  }

  /** Returns the private key of the process's own certificate, if it has one. */
  public Optional<PrivateKey> key() {
    return Optional.ofNullable(key);
  }

  /**
   * Authenticates a client and returns its name, or empty if it presented no certificate.
   *
   * @param session the TLS session, or null if the client does not use TLS
   * @throws CertificateException if the certificate is invalid or not trusted; the message gives
   *     the reason
   */
  public Optional<String> authenticate(@Nullable SSLSession session) throws CertificateException {
    X509Certificate[] presented = peerCertificates(session);
    if (presented.length == 0) {
      return Optional.empty();
    }
    verify(presented);
    return Optional.of(name(presented[0]));
  }

  /**
   * Verifies the process's own certificate and returns the name under which peers with the same CAs
   * authenticate it.
   */
  public String ownName() throws CertificateException {
    verify(chain.toArray(X509Certificate[]::new));
    return name(chain.get(0));
  }

  /**
   * Returns whether a trusted CA has issued the chain, and the chain was valid at the given time.
   */
  public boolean trustedAt(List<X509Certificate> shown, Instant time) {
    try {
      X509CertSelector leaf = new X509CertSelector();
      leaf.setCertificate(shown.get(0));
      PKIXBuilderParameters parameters =
          new PKIXBuilderParameters(
              Arrays.stream(trust.getAcceptedIssuers())
                  .map(ca -> new TrustAnchor(ca, null))
                  .collect(Collectors.toSet()),
              leaf);
      parameters.setDate(Date.from(time));
      parameters.setRevocationEnabled(false);
      parameters.addCertStore(
          CertStore.getInstance("Collection", new CollectionCertStoreParameters(shown)));
      var _ = CertPathBuilder.getInstance("PKIX").build(parameters);
      return true;
    } catch (GeneralSecurityException untrusted) {
      return false;
    }
  }

  private void verify(X509Certificate... shown) throws CertificateException {
    X509Certificate leaf = shown[0];
    String description = "the certificate of '" + name(leaf) + "'";
    try {
      leaf.checkValidity();
      trust.checkClientTrusted(shown, leaf.getPublicKey().getAlgorithm());
    } catch (CertificateExpiredException e) {
      throw new CertificateException(
          description + " expired at " + leaf.getNotAfter().toInstant(), e);
    } catch (CertificateNotYetValidException e) {
      throw new CertificateException(
          description + " is not valid before " + leaf.getNotBefore().toInstant(), e);
    } catch (CertificateException e) {
      throw new CertificateException(
          description
              + ", issued by "
              + leaf.getIssuerX500Principal()
              + ", is not a client certificate from a trusted CA",
          e);
    }
  }

  /**
   * Returns the certificate chain that the peer presented. The handshake proves that the peer holds
   * the private key, but the certificates have not been verified.
   */
  public static X509Certificate[] peerCertificates(@Nullable SSLSession session) {
    try {
      return session == null
          ? new X509Certificate[0]
          : Arrays.stream(session.getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
    } catch (SSLPeerUnverifiedException noCertificate) {
      return new X509Certificate[0];
    }
  }

  /**
   * Returns the certificate's common name or, if it has none, its first subject alternative name of
   * type URI or DNS.
   */
  public static String name(X509Certificate certificate) throws CertificateException {
    Matcher attribute = ATTRIBUTE.matcher(certificate.getSubjectX500Principal().getName());
    while (attribute.find()) {
      if (attribute.group(1).equals("CN") && !attribute.group(2).isEmpty()) {
        return attribute.group(2);
      }
    }
    return Stream.ofNullable(certificate.getSubjectAlternativeNames())
        .flatMap(Collection::stream)
        .filter(alternativeName ->
            alternativeName.get(0).equals(URI_NAME) || alternativeName.get(0).equals(DNS_NAME))
        .map(alternativeName -> String.valueOf(alternativeName.get(1)))
        .findFirst()
        .orElseThrow(() ->
            new CertificateException(
                "the certificate has no common name and no URI or DNS alternative name"));
  }
}
