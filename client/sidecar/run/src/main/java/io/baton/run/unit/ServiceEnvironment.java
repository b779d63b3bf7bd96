package io.baton.run.unit;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The text of the environment file that {@code --install} writes for {@code baton-run@GROUP}. */
final class ServiceEnvironment {
  private static final String HEADER =
      "# Written by baton run --install, and deleted by --uninstall.\n";

  private ServiceEnvironment() {}

  /** Returns the text, or throws if systemd would not pass a value on unchanged. */
  static String text(List<String> options, Map<String, String> variables) {
    StringBuilder text = new StringBuilder(HEADER);
    // systemd splits OPTIONS at spaces, unless they are within quotes.
    text.append(
        options.stream()
            .map(ServiceEnvironment::requirePlain)
            .map(option -> option.contains(" ") ? '"' + option + '"' : option)
            .collect(Collectors.joining(" ", "OPTIONS='", "'\n")));
    new TreeMap<>(variables)
        .forEach((name, value) -> text.append(name + "='" + requirePlain(value) + "'\n"));
    return text.toString();
  }

  static boolean isGenerated(String text) {
    return text.startsWith(HEADER);
  }

  private static String requirePlain(String value) {
    if (!value.matches("[^'\"\\\\\\p{Cntrl}]*")) {
      throw new IllegalArgumentException(
          "--install cannot save a value with quotes, backslashes or control characters: " + value);
    }
    return value;
  }
}
