package io.baton.run.unit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The text of the environment file of {@code baton-run@GROUP}, as {@code baton run --install} and
 * {@code baton install} write it.
 */
public final class ServiceEnvironment {
  /** The first line of a file that {@code baton run --uninstall} may delete. */
  public static final String HEADER = "# Written by Baton, and deleted by baton run --uninstall.\n";

  private ServiceEnvironment() {}

  /** Returns the path of the drop-in with the service's user, which goes with the file. */
  public static String userDropIn(String group) {
    return "/etc/systemd/system/baton-run@" + group + ".service.d/baton-user.conf";
  }

  /** Returns the path of the service file that a bundle has installed. */
  public static String serviceFile(String group) {
    return "/etc/baton/services/" + group + ".yaml";
  }

  /** Returns the text, or throws if systemd would not pass a value on unchanged. */
  static String text(List<String> options, Map<String, String> variables) {
    StringBuilder text = new StringBuilder(HEADER).append(line("OPTIONS", words(options)));
    new TreeMap<>(variables).forEach((name, value) -> text.append(line(name, requirePlain(value))));
    return text.toString();
  }

  /**
   * Returns the value that systemd splits into these words.
   *
   * @throws IllegalArgumentException if systemd would not pass a word on unchanged
   */
  public static String words(List<String> words) {
    // systemd splits a variable at spaces, unless they are within quotes.
    return words.stream()
        .map(ServiceEnvironment::requirePlain)
        .map(word -> word.isEmpty() || word.contains(" ") ? '"' + word + '"' : word)
        .collect(Collectors.joining(" "));
  }

  /** Returns the line that sets a variable. */
  public static String line(String name, String value) {
    return name + "='" + value + "'\n";
  }

  /** The rest of the file may be in any encoding, as systemd accepts it in comments. */
  static boolean isGenerated(byte[] file) {
    return new String(file, ISO_8859_1).startsWith(HEADER);
  }

  private static String requirePlain(String value) {
    if (!value.matches("[^'\"\\\\\\p{Cntrl}]*")) {
      throw new IllegalArgumentException(
          "cannot save a value with quotes, backslashes or control characters for systemd: "
              + value);
    }
    return value;
  }
}
