package io.baton.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Creates and hashes bearer tokens. Tokens are long and random, so a plain unsalted hash is enough
 * to store them safely.
 */
public final class Tokens {
  /** How long a replaced token stays valid unless the request states a time. */
  public static final Duration DEFAULT_KEEP_OLD = Duration.ofHours(24);

  private static final int BYTES = 32;

  private Tokens() {}

  /** Returns a new random token. */
  public static String create() {
    byte[] secret = new byte[BYTES];
    new SecureRandom().nextBytes(secret);
    return "baton_" + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  /** Returns the form in which the cluster stores a token: its SHA-256 hash, in hex. */
  public static String hash(String token) {
    return HexFormat.of().formatHex(sha256().digest(token.getBytes(UTF_8)));
  }

  /** Returns a new SHA-256 digest. Every Java runtime supports this algorithm. */
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
