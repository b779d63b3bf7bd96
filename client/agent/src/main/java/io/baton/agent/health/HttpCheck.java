package io.baton.agent.health;

import io.baton.agent.ReportableException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A check that sends a GET request.
 *
 * <p>Each secret in {@link #VARIABLE} is bound to an origin. Whoever may change a group's checks
 * could otherwise have its members send the secret to any server.
 */
final class HttpCheck implements Check {
  static final String VARIABLE = "BATON_CHECK_AUTHORIZATION";

  private static final Pattern ENTRY =
      Pattern.compile("(https?://[A-Za-z0-9.\\[\\]:-]+)/?=([ -~]+)");

  private final HttpRequest request;
  private final String origin;
  private final String authorizations;

  /** The URI without what may be secret: its user, password and query. */
  private final String label;

  /** Creates the check. {@code authorizations} is the value of {@link #VARIABLE}, or empty. */
  HttpCheck(URI uri, String authorizations) {
    this.request = HttpRequest.newBuilder(uri).version(HttpClient.Version.HTTP_1_1).build();
    this.origin =
        uri.getScheme() + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
    this.authorizations = authorizations;
    this.label = origin + uri.getRawPath();
  }

  /** Holds the HTTP client, which is created lazily because it starts threads. */
  private static final class Http {
    static final HttpClient CLIENT = HttpClient.newHttpClient();
  }

  @Override
  public void run() throws ReportableException, InterruptedException {
    HttpRequest authorized = authorize();
    int status;
    try {
      status = Http.CLIENT.send(authorized, HttpResponse.BodyHandlers.discarding()).statusCode();
    } catch (ConnectException _) {
      throw new ReportableException("cannot connect to " + label);
    } catch (IOException e) {
      // The message can quote the response.
      throw new ReportableException(label + " failed with " + e.getClass().getSimpleName(), e);
    }
    if (status / 100 != 2) {
      throw new ReportableException(label + " returned status " + status);
    }
  }

  private HttpRequest authorize() throws ReportableException {
    HttpRequest.Builder builder = HttpRequest.newBuilder(request, (_, _) -> true);
    for (String entry : authorizations.split(";", -1)) {
      Matcher parts = ENTRY.matcher(entry.strip());
      if (parts.matches()) {
        if (parts.group(1).toLowerCase(Locale.ROOT).equals(origin.toLowerCase(Locale.ROOT))) {
          builder.setHeader("Authorization", parts.group(2));
        }
      } else if (!entry.isBlank()) {
        throw new ReportableException(
            VARIABLE + " must have the form " + origin + "=VALUE, with ; between several entries");
      }
    }
    return builder.build();
  }
}
