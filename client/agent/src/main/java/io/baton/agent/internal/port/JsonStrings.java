package io.baton.agent.internal.port;

import java.util.Collection;
import java.util.stream.Collectors;

/** Encodes strings as JSON, so that the agent's jar needs no library for it. */
final class JsonStrings {
  private static final char FIRST_PRINTABLE = ' ';

  private JsonStrings() {}

  static String string(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        quoted.append('\\').append(c);
      } else if (c < FIRST_PRINTABLE || Character.isSurrogate(c)) {
        quoted.append("\\u%04x".formatted((int) c));
      } else {
        quoted.append(c);
      }
    }
    return quoted.append('"').toString();
  }

  static String strings(Collection<String> texts) {
    return texts.stream().map(JsonStrings::string).collect(Collectors.joining(",", "[", "]"));
  }
}
