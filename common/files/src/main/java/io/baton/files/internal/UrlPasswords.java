package io.baton.files.internal;

import java.util.regex.Pattern;

/**
 * Finds the passwords of URLs in a text: after a user's name, and in query parameters such as
 * {@code password} or {@code access_token}. A reference to a shell variable is no password.
 */
public final class UrlPasswords {
  private static final String NO_VARIABLE = "(?!\\$[{(A-Z_])";

  private static final Pattern AFTER_USER =
      Pattern.compile("(://[^/?#@:\\s]*+:)" + NO_VARIABLE + "[^/?#\\s]+(?=@)");

  private static final Pattern IN_QUERY =
      Pattern.compile(
          "([?&;][\\w.-]{0,40}(?i:password|passwd|pwd|secret|token|(?:api|access)[_-]?key"
              + "|(?<![a-z])(?:pass|auth|authorization|credentials?|jwt|sig|signature))=)"
              + NO_VARIABLE
              + "[^&#\\s'\"]+");

  private UrlPasswords() {}

  /** Returns whether the text has a password, or the mask of one. */
  public static boolean existIn(String text) {
    return AFTER_USER.matcher(text).find() || IN_QUERY.matcher(text).find();
  }

  /** Replaces each password with three asterisks. */
  public static String mask(String text) {
    return IN_QUERY.matcher(AFTER_USER.matcher(text).replaceAll("$1***")).replaceAll("$1***");
  }
}
