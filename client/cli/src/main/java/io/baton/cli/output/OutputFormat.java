package io.baton.cli.output;

import io.baton.files.Spelling;
import java.util.Arrays;
import java.util.List;

/** The values of {@code --output}. The constants are lower case because users type them. */
public enum OutputFormat {
  /** Human-readable text that fits the terminal. */
  table("table"),
  /** Human-readable text with all columns, regardless of the line length. */
  wide("wide"),
  /** The proto3 JSON mapping of the coordinator's response, as the first release printed it. */
  json("json"),
  /** JSON with plain numbers and unprefixed enum values. A list is printed as one array. */
  json2("json=v2"),
  /**
   * The data of {@code json=v2} as YAML. Groups are printed as group files for {@code baton apply}.
   */
  yaml("yaml");

  private final String optionValue;

  OutputFormat(String optionValue) {
    this.optionValue = optionValue;
  }

  static List<String> optionValues() {
    return Arrays.stream(values()).map(OutputFormat::toString).toList();
  }

  /**
   * Parses a format name. Throws an {@link IllegalArgumentException} that lists the valid names.
   */
  public static OutputFormat parse(String text) {
    return Arrays.stream(values())
        .filter(format -> format.optionValue.equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "'"
                        + text
                        + "' is not a valid format"
                        + Spelling.suggestion(text, optionValues())
                        + "; use one of "
                        + String.join(", ", optionValues())));
  }

  /** Returns the name that is used on the command line. */
  @Override
  public String toString() {
    return optionValue;
  }
}
