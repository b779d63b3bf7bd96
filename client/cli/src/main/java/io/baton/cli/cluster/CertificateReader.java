package io.baton.cli.cluster;

import com.google.protobuf.ByteString;
import io.baton.cli.doctor.CertificateFacts;
import io.baton.cli.doctor.ContactResult;
import io.baton.proto.v1.ExamineResponse;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import io.baton.tls.Keys;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Reads the CLI's own certificates, and the certificates that coordinators present. */
public final class CertificateReader {
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private CertificateReader() {}

  /**
   * Returns the certificate chain of the credentials and its CA, or an empty list if the
   * credentials do not use TLS.
   */
  public static List<CertificateFacts> of(Credentials credentials) {
    return credentials.isSecure()
        ? of(credentials.keys().chain(), List.of(credentials.keys().trust().getAcceptedIssuers()))
        : List.of();
  }

  static List<CertificateFacts> of(ExamineResponse response) {
    return of(parse(response.getCertificatesList()), parse(response.getAuthoritiesList()));
  }

  /**
   * Returns the chain and one CA: the CA that issued the chain, or else the CA that expires last.
   * The other CAs are ignored, because the old CA may expire without harm during a CA rotation.
   */
  private static List<CertificateFacts> of(
      List<X509Certificate> chain, List<X509Certificate> authorities) {
    Optional<X509Certificate> issuer =
        authorities.stream()
            .max(
                Comparator.comparing((X509Certificate each) -> hasIssued(each, chain))
                    .thenComparing(each -> each.getNotAfter().toInstant()));
    return Stream.concat(chain.stream(), issuer.stream()).map(CertificateReader::facts).toList();
  }

  private static boolean hasIssued(X509Certificate authority, List<X509Certificate> chain) {
    if (chain.isEmpty()) {
      return false;
    }
    try {
      chain.get(chain.size() - 1).verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException notTheIssuer) {
      return false;
    }
  }

  private static List<X509Certificate> parse(List<ByteString> encoded) {
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      List<X509Certificate> certificates = new ArrayList<>();
      for (ByteString each : encoded) {
        certificates.add((X509Certificate) factory.generateCertificate(each.newInput()));
      }
      return certificates;
    } catch (CertificateException unreadable) {
      return List.of();
    }
  }

  private static CertificateFacts facts(X509Certificate certificate) {
    String name;
    List<String> hosts = List.of();
    try {
      hosts =
          Stream.ofNullable(certificate.getSubjectAlternativeNames())
              .flatMap(Collection::stream)
              .filter(other -> other.get(0).equals(DNS_NAME) || other.get(0).equals(IP_ADDRESS))
              .map(other -> String.valueOf(other.get(1)))
              .toList();
      name = Keys.name(certificate);
    } catch (CertificateException noName) {
      name = certificate.getSubjectX500Principal().getName();
    }
    return new CertificateFacts(
        name,
        certificate.getIssuerX500Principal().getName(),
        hosts,
        certificate.getNotBefore().toInstant(),
        certificate.getNotAfter().toInstant(),
        certificate.getBasicConstraints() >= 0);
  }

  /**
   * Returns the certificate that a port presents in a TLS handshake. The handshake is then aborted,
   * so nothing is sent to an untrusted server. Blocks for at most twice the timeout.
   */
  static Optional<ContactResult.PresentedCertificate> presentedAt(
      HostPort endpoint, Keys keys, Duration timeout) {
    RecordingTrustManager recorder = new RecordingTrustManager(keys.trust());
    try (Socket plain = PortProbe.connect(endpoint, timeout)) {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {recorder}, null);
      try (SSLSocket tls =
          (SSLSocket)
              context
                  .getSocketFactory()
                  .createSocket(plain, endpoint.host(), endpoint.port(), true)) {
        tls.startHandshake();
      }
      return recorder.presented;
    } catch (IOException | GeneralSecurityException aborted) {
      return recorder.presented;
    }
  }

  /** A trust manager that records the server's certificate and then rejects it. */
  private static final class RecordingTrustManager implements X509TrustManager {
    private final X509TrustManager trust;
    Optional<ContactResult.PresentedCertificate> presented = Optional.empty();

    RecordingTrustManager(X509TrustManager trust) {
      this.trust = trust;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind)
        throws CertificateException {
      presented = Optional.of(new ContactResult.PresentedCertificate(facts(chain[0]), false));
      trust.checkServerTrusted(chain, kind);
      presented = Optional.of(new ContactResult.PresentedCertificate(facts(chain[0]), true));
      throw new CertificateException("handshake aborted after reading the server's certificate");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind)
        throws CertificateException {
      throw new CertificateException("client certificates are not accepted");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
