package io.baton.http;

import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * A request to a {@link Route}, together with the identity of the client.
 *
 * @param headers the headers by lower-case name; multiple values of one header are joined with
 *     commas
 * @param address the client's address
 * @param tls whether the request arrived over TLS
 * @param authenticatedName the name in the client's certificate, if it presented a trusted one
 * @param session the TLS session, for routes that verify the certificate themselves
 */
public record RouteRequest(
    String method,
    URI uri,
    Map<String, String> headers,
    String body,
    String address,
    boolean tls,
    Optional<String> authenticatedName,
    Optional<SSLSession> session) {
  /** Returns the value of a header, or an empty string if it is absent. */
  public String header(String name) {
    return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
  }

  /** Returns the method and the path. Omits the headers and the body, which may contain secrets. */
  @Override
  public String toString() {
    return method + " " + uri.getRawPath();
  }
}
