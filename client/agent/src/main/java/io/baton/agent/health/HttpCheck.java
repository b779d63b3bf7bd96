package io.baton.agent.health;

import io.baton.agent.ReportableException;
import io.baton.agent.health.HttpExchange.Response;
import io.baton.agent.internal.base.FailureText;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.HttpOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A check that sends an HTTP request. A failure has an {@link IOException} as its cause only if the
 * server gave no response, or none that TLS accepted.
 *
 * <p>Each secret in {@link #VARIABLE} is bound to an origin. Whoever may change a group's checks
 * could otherwise have its members send the secret to any server.
 */
final class HttpCheck implements Check {
  static final String VARIABLE = "BATON_CHECK_AUTHORIZATION";

  private static final int MAX_REDIRECTS = 10;
  private static final Pattern ENTRY =
      Pattern.compile("(https?://[A-Za-z0-9.\\[\\]:-]+)/?=(?:([\\w-]+): )?([ -~]+)");

  private final URI uri;
  private final HttpOptions options;
  private final String origin;
  private final String authorizations;

  /** The URI without what may be secret: its user, password and query. */
  private final String label;

  /** Creates the check. {@code authorizations} is the value of {@link #VARIABLE}, or empty. */
  HttpCheck(URI uri, Map<String, String> settings, String authorizations) {
    if (uri.getHost() == null || !Objects.toString(uri.getScheme()).matches("(?i)https?")) {
      throw new IllegalArgumentException("an http check needs an http or https URI with a host");
    }
    this.uri = URI.create(uri.toASCIIString());
    this.options = new HttpOptions(new TreeMap<>(settings));
    this.origin = originOf(uri);
    this.authorizations = authorizations;
    this.label = origin + uri.getRawPath();
    options
        .mistake()
        .ifPresent(each -> {
          throw new IllegalArgumentException(each.getKey() + ": " + each.getValue());
        });
  }

  private static String originOf(URI uri) {
    return uri.getScheme() + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
  }

  @Override
  public void run() throws ReportableException {
    Response response;
    try {
      response = follow(headers());
    } catch (ReportableException e) {
      throw e;
    } catch (ConnectException | UnknownHostException e) {
      e.setStackTrace(new StackTraceElement[0]); // The log needs only the message.
      throw new ReportableException("cannot connect to " + label, e);
    } catch (IOException e) {
      throw new ReportableException(label + " failed with " + e.getClass().getSimpleName(), e);
    } catch (GeneralSecurityException e) {
      throw new ReportableException(
          label + ": cannot load the certificates of tls-trust", FailureText.asCause(e.toString()));
    }
    if (response.status() == 0) {
      throw new ReportableException(label + " did not respond with HTTP");
    } else if (!options.accepts(response.status())) {
      throw new ReportableException(label + " returned status " + response.status());
    }
  }

  private Response follow(Map<String, String> headers)
      throws IOException, GeneralSecurityException {
    URI current = uri;
    for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      Response response = HttpExchange.send(current, options, headers);
      Optional<URI> next = redirect(current, response);
      if (next.isEmpty()) {
        return response;
      }
      current = next.get();
    }
    throw new ReportableException(label + " redirected more than " + MAX_REDIRECTS + " times");
  }

  /** Another origin says nothing about this member. With {@code status}, the first one counts. */
  private Optional<URI> redirect(URI from, Response response) {
    if (response.status() / 100 != 3
        || response.location().isEmpty()
        || options.mayWrite()
        || !options.get(GroupKey.STATUS).isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(from.resolve(response.location()))
          .filter(next -> originOf(next).equalsIgnoreCase(origin));
    } catch (IllegalArgumentException notAUri) {
      return Optional.empty();
    }
  }

  private Map<String, String> headers() throws IOException {
    Map<String, String> headers = options.headers();
    // With these, a server other than the origin's could get the request.
    boolean diverted =
        headers.containsKey("Host")
            || !(options.get(GroupKey.TLS_TRUST) + options.get(GroupKey.TLS_SERVER_NAME)).isEmpty();
    headers.putIfAbsent("Host", origin.substring(origin.indexOf("//") + 2));
    headers.putIfAbsent("Accept", "*/*");
    headers.putIfAbsent("User-Agent", "baton-check");
    for (String entry : authorizations.split(";", -1)) {
      Matcher parts = ENTRY.matcher(entry.strip());
      if (!parts.matches() && !entry.isBlank()) {
        throw new ReportableException(
            VARIABLE + " must have the form " + origin + "=VALUE, with ; between several entries");
      } else if (parts.matches() && parts.group(1).equalsIgnoreCase(origin)) {
        if (diverted && !InetAddress.getByName(uri.getHost()).isLoopbackAddress()) {
          throw new ReportableException(
              "a check with Host or a tls setting sends "
                  + VARIABLE
                  + " only to a loopback address");
        }
        headers.put(Objects.requireNonNullElse(parts.group(2), "Authorization"), parts.group(3));
      }
    }
    return headers;
  }
}
