package io.baton.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/** Secrets that stand for a name. They are random and long, so a plain hash keeps them. */
public final class Tokens {
  private static final int BYTES = 32;

  private Tokens() {}

  /** A new one. */
  public static String create() {
    byte[] secret = new byte[BYTES];
    new SecureRandom().nextBytes(secret);
    return "baton_" + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  /** What the cluster keeps of one: its SHA-256, in hex. */
  public static String hash(String token) {
    return HexFormat.of().formatHex(sha256().digest(token.getBytes(UTF_8)));
  }

  /** Every Java has it. */
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
