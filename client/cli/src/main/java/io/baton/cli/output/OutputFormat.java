package io.baton.cli.output;

import io.baton.files.Spelling;
import java.util.Arrays;
import java.util.List;

/** How data is printed. Lower case, since it is typed. */
public enum OutputFormat {
  /** For people; it fits the terminal. */
  table("table"),
  /** The same with every column, however long a line gets. */
  wide("wide"),
  /** For programs of the first release: the proto3 JSON mapping of the coordinator's reply. */
  json("json"),
  /** For programs: plain numbers and words, and one array where there are several. */
  json2("json=v2"),
  /** The same as YAML; groups as files that {@code baton apply} takes. */
  yaml("yaml");

  private final String typed;

  OutputFormat(String typed) {
    this.typed = typed;
  }

  static List<String> words() {
    return Arrays.stream(values()).map(OutputFormat::toString).toList();
  }

  /** Throws IllegalArgumentException with what there is. */
  public static OutputFormat parse(String text) {
    return Arrays.stream(values())
        .filter(format -> format.typed.equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "'"
                        + text
                        + "' is no format"
                        + Spelling.suggestion(text, words())
                        + ": write one of "
                        + String.join(", ", words())));
  }

  /** As it is typed. */
  @Override
  public String toString() {
    return typed;
  }
}
