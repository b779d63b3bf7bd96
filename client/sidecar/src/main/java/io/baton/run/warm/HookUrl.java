package io.baton.run.warm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of a role hook and its credentials. No error and no string form contains them.
 *
 * @param url the URL without its user information
 * @param authorization the value of the {@code Authorization} header, or empty for none
 */
record HookUrl(URL url, String authorization) {
  /** The environment variable with the header's value, for a URL that has no credentials. */
  static final String AUTHORIZATION_VARIABLE = "BATON_HOOK_AUTHORIZATION";

  private static final Pattern PARTS = Pattern.compile("(https?://)(?:([^/?#]*)@)?(.*)");

  /**
   * Parses the value of an option.
   *
   * @param authorization the value of {@link #AUTHORIZATION_VARIABLE}, or empty
   * @throws IllegalArgumentException if either value is malformed
   */
  static HookUrl parse(String option, String value, String authorization) {
    if (!authorization.strip().matches("[ -~]*")) {
      throw new IllegalArgumentException(
          AUTHORIZATION_VARIABLE + ": must be one line of ASCII text, such as: Bearer TOKEN");
    }
    Matcher parts = PARTS.matcher(value);
    try {
      if (parts.matches()) {
        URL url = new URI(parts.group(1) + parts.group(3)).toURL();
        String userInfo = parts.group(2);
        return new HookUrl(url, userInfo == null ? authorization.strip() : basic(userInfo));
      }
    } catch (URISyntaxException | MalformedURLException | IllegalArgumentException e) {
      // The exception's message quotes the URL.
    }
    throw new IllegalArgumentException(
        option + ": the URL is malformed; percent-encode special characters, also in a password");
  }

  private static String basic(String userInfo) {
    String decoded = URLDecoder.decode(userInfo.replace("+", "%2B"), UTF_8);
    String pair = userInfo.contains(":") ? decoded : decoded + ":";
    return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
  }

  /** Omits the query, which may hold a token, and what may be the rest of a password. */
  @Override
  public String toString() {
    return url.toString().replaceFirst("//.*@", "//***@").replaceFirst("\\?.*", "?***");
  }
}
