package io.baton.http;

import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * What a {@link Route} is asked, and by whom.
 *
 * @param headers by their names in lower case; the values of one name are joined by commas
 * @param address of the other side
 * @param tls whether it came over TLS
 * @param provenName by a certificate that is trusted
 * @param session of TLS, for who judges the certificate by itself
 */
public record RouteRequest(
    String method,
    URI uri,
    Map<String, String> headers,
    String body,
    String address,
    boolean tls,
    Optional<String> provenName,
    Optional<SSLSession> session) {
  /** One that no connection has brought. */
  public RouteRequest(
      String method,
      URI uri,
      Map<String, String> headers,
      String body,
      String address,
      boolean tls,
      Optional<String> provenName) {
    this(method, uri, headers, body, address, tls, provenName, Optional.empty());
  }

  /** Empty where it was not sent. */
  public String header(String name) {
    return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
  }

  /** Leaves out headers and body, which may hold secrets. */
  @Override
  public String toString() {
    return method + " " + uri.getRawPath();
  }
}
