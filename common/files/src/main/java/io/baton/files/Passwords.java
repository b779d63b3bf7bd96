package io.baton.files;

import java.util.regex.Pattern;

/** Keeps credentials out of error messages that quote their input. */
public final class Passwords {
  private static final Pattern USER_INFO =
      Pattern.compile("(?<=://)[^\\s/:@]{0,256}+(?::(?![0-9]+/)\\S{0,1024})?@");

  private Passwords() {}

  /** Replaces the user name and password of each URL in the text with {@code ***}. */
  public static String mask(String text) {
    return text.indexOf('@') < 0 ? text : USER_INFO.matcher(text).replaceAll("***@");
  }
}
