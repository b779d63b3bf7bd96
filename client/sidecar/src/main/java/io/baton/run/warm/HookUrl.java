package io.baton.run.warm;

import io.baton.files.internal.UrlPasswords;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.regex.Pattern;

/**
 * The URL of a role hook and its credentials. No error and no string form contains them.
 *
 * @param authorization the value of the {@code Authorization} header, or empty for none
 */
record HookUrl(URL url, String authorization) {
  /** The environment variable with the header's value. */
  static final String AUTHORIZATION_VARIABLE = "BATON_HOOK_AUTHORIZATION";

  private static final Pattern USER = Pattern.compile("https?://[^/?#]*@");

  /**
   * Parses the value of an option.
   *
   * @param authorization the value of {@link #AUTHORIZATION_VARIABLE}, or empty
   * @throws IllegalArgumentException if either value is malformed, or the URL has credentials
   */
  static HookUrl parse(String option, String value, String authorization) {
    if (!authorization.strip().matches("[ -~]*")) {
      throw new IllegalArgumentException(
          AUTHORIZATION_VARIABLE + ": must be one line of ASCII text, such as: Bearer TOKEN");
    }
    if (USER.matcher(value).lookingAt() || UrlPasswords.existIn(value)) {
      throw new IllegalArgumentException(
          ("%s: the URL must not have a user, a password or a token, because ps shows it to all"
                  + " users; set %s instead, for example to: Bearer TOKEN")
              .formatted(option, AUTHORIZATION_VARIABLE));
    }
    try {
      return new HookUrl(new URI(value).toURL(), authorization.strip());
    } catch (URISyntaxException | MalformedURLException | IllegalArgumentException e) {
      // The exception's message quotes the URL.
    }
    throw new IllegalArgumentException(
        option + ": the URL is malformed; percent-encode special characters");
  }

  /** Omits the query, which may hold a token, and what may be the rest of a password. */
  @Override
  public String toString() {
    return url.toString().replaceFirst("//.*@", "//***@").replaceFirst("\\?.*", "?***");
  }
}
