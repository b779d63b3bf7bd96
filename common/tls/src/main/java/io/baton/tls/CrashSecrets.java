package io.baton.tls;

/**
 * Links an agent to the one-time secret with which a crash witness reports its death. The agent's
 * id is a hash of the secret, so opening a session registers the hash.
 */
public final class CrashSecrets {
  /** The maximum length of a secret. */
  public static final int MAX_CHARS = 120;

  private static final int HASH_DIGITS = 32;

  private CrashSecrets() {}

  /** Returns the id of the agent that the secret belongs to. */
  public static String agentId(String secret) {
    return "w-" + Tokens.hash(secret).substring(0, HASH_DIGITS);
  }
}
