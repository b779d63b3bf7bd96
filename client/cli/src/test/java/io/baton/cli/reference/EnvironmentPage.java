package io.baton.cli.reference;

import static io.baton.cli.reference.Markdown.code;

import java.util.List;

/**
 * Generates the table of the coordinator's variables at the end of {@code environment.md}. The code
 * has no list of the other variables, so the rest of the page is edited by hand.
 */
final class EnvironmentPage {
  private static final String MARKER = "<!-- The rest of this page is generated. -->";

  private EnvironmentPage() {}

  /** Returns the page with everything after the marker regenerated. */
  static String render(String current) {
    int marker = current.indexOf(MARKER);
    if (marker < 0) {
      throw new IllegalStateException("environment.md must contain the line " + MARKER);
    }
    return new Markdown()
        .paragraph(current.substring(0, marker) + MARKER)
        .table(
            List.of("Variable", "Configuration key"),
            ServerKey.all().stream()
                .map(key -> List.of(code(key.variable()), code(key.path())))
                .toList())
        .toString();
  }
}
