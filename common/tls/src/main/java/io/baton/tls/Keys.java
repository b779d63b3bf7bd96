package io.baton.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Whom a process trusts, and its own certificate if it has one. Immutable. */
public final class Keys {
  /** What is spoken, the best first. */
  public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  private static final Pattern ATTRIBUTE =
      Pattern.compile("([^=,+]++)=((?:[^\\\\,+]|\\\\.)*+)[,+]?");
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

  /** Takes what one of the authorities has issued. */
  public X509TrustManager trust() {
    return trust;
  }

  /** Its own certificate first; empty where it has none. */
  public List<X509Certificate> chain() {
    return chain;
  }

  /** Of its own certificate. */
  public Optional<PrivateKey> key() {
    return Optional.ofNullable(key);
  }

  /**
   * The name that a client has proven; empty where it has shown no certificate.
   *
   * @param session null: it does not speak TLS
   * @throws CertificateException its certificate proves nothing; the message says why
   */
  public Optional<String> proven(@Nullable SSLSession session) throws CertificateException {
    X509Certificate[] shown = shown(session);
    if (shown.length == 0) {
      return Optional.empty();
    }
    verify(shown);
    return Optional.of(name(shown[0]));
  }

  /** The name that its own certificate proves to others who trust the same authorities. */
  public String ownName() throws CertificateException {
    verify(chain.toArray(X509Certificate[]::new));
    return name(chain.get(0));
  }

  private void verify(X509Certificate... shown) throws CertificateException {
    X509Certificate own = shown[0];
    String whose = "the certificate of '" + name(own) + "'";
    try {
      own.checkValidity();
      trust.checkClientTrusted(shown, own.getPublicKey().getAlgorithm());
    } catch (CertificateExpiredException e) {
      throw new CertificateException(whose + " expired at " + own.getNotAfter().toInstant(), e);
    } catch (CertificateNotYetValidException e) {
      throw new CertificateException(
          whose + " is not valid before " + own.getNotBefore().toInstant(), e);
    } catch (CertificateException e) {
      throw new CertificateException(
          whose
              + ", issued by "
              + own.getIssuerX500Principal()
              + ", is no client certificate of an authority that is trusted here",
          e);
    }
  }

  /** What the other side has shown, and holds the key of; nothing of it is verified. */
  public static X509Certificate[] shown(@Nullable SSLSession session) {
    try {
      return session == null
          ? new X509Certificate[0]
          : Arrays.stream(session.getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
    } catch (SSLPeerUnverifiedException none) {
      return new X509Certificate[0];
    }
  }

  /** Its common name; without one, its first alternative name that is a URI or of the DNS. */
  public static String name(X509Certificate certificate) throws CertificateException {
    Matcher attribute = ATTRIBUTE.matcher(certificate.getSubjectX500Principal().getName());
    while (attribute.find()) {
      if (attribute.group(1).equals("CN") && !attribute.group(2).isEmpty()) {
        return attribute.group(2);
      }
    }
    return Stream.ofNullable(certificate.getSubjectAlternativeNames())
        .flatMap(Collection::stream)
        .filter(other -> other.get(0).equals(URI_NAME) || other.get(0).equals(DNS_NAME))
        .map(other -> String.valueOf(other.get(1)))
        .findFirst()
        .orElseThrow(() -> new CertificateException("the certificate names nobody"));
  }
}
