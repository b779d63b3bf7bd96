package io.baton.coordinator.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;

/**
 * What the leader calls after a failover. A URL may hold a secret, so no message repeats it.
 *
 * @param command a line for the shell
 * @param authorization the header for the URL; empty: none
 * @param planned also after a switchover, a drain, and any other handover
 */
public record HookConfig(
    Optional<String> command,
    Optional<URI> url,
    String authorization,
    Duration timeout,
    boolean planned) {
  /** The key of the command. */
  public static final String COMMAND = "on-failover.command";

  /** The key of the URL. */
  public static final String URL = "on-failover.url";

  static final String AUTHORIZATION = "on-failover.authorization";
  static final String TIMEOUT = "on-failover.timeout";

  public HookConfig {
    if (timeout.toMillis() < 1 || timeout.compareTo(Duration.ofMinutes(1)) > 0) {
      throw new ConflictingSettingsException(TIMEOUT + " must be between 1ms and 1m", TIMEOUT);
    }
    if (!authorization.matches("[ -~]*")) {
      throw new ConflictingSettingsException(
          AUTHORIZATION + " must be one line of ASCII", AUTHORIZATION);
    }
    if (!authorization.isEmpty() && url.isEmpty()) {
      throw new ConflictingSettingsException(AUTHORIZATION + " needs " + URL, AUTHORIZATION);
    }
  }

  /** Throws IllegalArgumentException for what can't be posted to. */
  static URI url(String text) {
    URI url;
    try {
      url = new URI(text.strip());
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("is no URL: " + e.getReason(), e);
    }
    if (!String.valueOf(url.getScheme()).matches("(?i)https?") || url.getHost() == null) {
      throw new IllegalArgumentException("must begin with http://HOST or https://HOST");
    }
    if (url.getUserInfo() != null) {
      throw new IllegalArgumentException("takes no user: set " + AUTHORIZATION);
    }
    return url;
  }
}
