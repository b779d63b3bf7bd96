package io.baton.coordinator.ui;

import io.baton.http.RouteRequest;
import io.baton.http.RouteResponse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps other sites from using a visitor's browser. It shows its certificate to whoever makes it
 * ask, and it reaches ports that others don't. Pure.
 */
final class CrossSiteProtection {
  private static final Pattern ADDRESS =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-f:.]+]|localhost");
  private static final Pattern PORT = Pattern.compile(":[0-9]+$");

  /** Of {@code Sec-Fetch-Site}, which only browsers send. */
  private static final Set<String> NO_OTHER_SITE = Set.of("", "none", "same-origin");

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private final List<String> hostNames;

  CrossSiteProtection(List<String> hostNames) {
    this.hostNames = hostNames;
  }

  /**
   * Why it is not served; empty: it is.
   *
   * @param data whether it asks for more than a file, to which other sites may link
   */
  Optional<RouteResponse> refusal(RouteRequest request, boolean data) {
    if (!request.tls() && !isOwn(request.header("host"))) {
      return Optional.of(
          HttpErrors.of(
              421,
              "without TLS the page is served only under an IP address, localhost, or the host of"
                  + " this coordinator's http address"));
    }
    return data && isOfAnotherSite(request)
        ? Optional.of(HttpErrors.of(403, "only the page itself may ask, no other site"))
        : Optional.empty();
  }

  /**
   * Whoever owns a name can point it at this port, and is then the page's own site (DNS rebinding).
   * Under TLS the browser finds that the certificate is for another name.
   */
  private boolean isOwn(String header) {
    String host = PORT.matcher(header.toLowerCase(Locale.ROOT)).replaceFirst("");
    return ADDRESS.matcher(host).matches() || hostNames.stream().anyMatch(host::equalsIgnoreCase);
  }

  /** Behind a proxy origin and host differ, and only the browser can tell. */
  private static boolean isOfAnotherSite(RouteRequest request) {
    String site = request.header("sec-fetch-site");
    String origin = request.header("origin");
    String host = request.header("host");
    boolean own =
        origin.isEmpty()
            || site.equals("same-origin")
            || origin.equalsIgnoreCase((request.tls() ? "https://" : "http://") + host);
    return !own || !NO_OTHER_SITE.contains(site);
  }

  /** With the headers by which a browser runs the page's own files only, and in no frame. */
  static RouteResponse confine(RouteResponse reply) {
    return reply
        .with("content-security-policy", POLICY)
        .with("x-content-type-options", "nosniff")
        .with("cross-origin-resource-policy", "same-origin")
        .with("referrer-policy", "same-origin");
  }
}
