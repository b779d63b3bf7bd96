package io.baton.cli.reference;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the generated parts of a page whose other text is edited in place. */
final class GeneratedRegions {
  private static final Pattern REGION =
      Pattern.compile("(?s)(<!-- generated: (\\S+) -->).*?(<!-- end -->)");

  private GeneratedRegions() {}

  /** Replaces the text between each pair of markers with the content for the marker's name. */
  static String fill(String page, Function<String, Markdown> content) {
    return REGION
        .matcher(page)
        .replaceAll(
            region -> {
              String text = content.apply(region.group(2)).toString();
              if (text.isEmpty()) {
                throw new IllegalStateException("there is no content for " + region.group(1));
              }
              return "$1\n\n" + Matcher.quoteReplacement(text) + "\n$3";
            });
  }
}
