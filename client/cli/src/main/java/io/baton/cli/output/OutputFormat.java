package io.baton.cli.output;

import io.baton.files.Spelling;
import java.util.Arrays;
import java.util.List;

/** The values of {@code --output}. The constants are lower case because users type them. */
public enum OutputFormat {
  /** Human-readable text that fits the terminal. */
  table,
  /** Human-readable text with all columns, regardless of the line length. */
  wide,
  /** JSON with plain numbers and unprefixed enum values. A list is printed as one array. */
  json,
  /** The data of {@link #json} as YAML. Groups are printed as files for {@code baton apply}. */
  yaml;

  /** The spelling of {@link #json} that also selects this format in the CLI of 0.6.0. */
  private static final String JSON_V2 = "json=v2";

  /**
   * Parses a format name. Throws an {@link IllegalArgumentException} that lists the valid names.
   */
  public static OutputFormat parse(String text) {
    if (text.equalsIgnoreCase(JSON_V2)) {
      return json;
    }
    List<String> names = Arrays.stream(values()).map(OutputFormat::name).toList();
    return Arrays.stream(values())
        .filter(format -> format.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'"
                    + text
                    + "' is not a valid format"
                    + Spelling.suggestion(text, names)
                    + "; use one of "
                    + String.join(", ", names)));
  }
}
