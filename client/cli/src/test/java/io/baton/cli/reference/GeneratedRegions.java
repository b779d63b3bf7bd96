package io.baton.cli.reference;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the generated parts of a page whose other text is edited in place. */
final class GeneratedRegions {
  private static final Pattern REGION = regions("(?!output-)");
  private static final Pattern SAMPLE = regions("output-");

  private GeneratedRegions() {}

  /** Replaces the text of each region, except for samples, with the content for its name. */
  static String fill(String page, Function<String, Markdown> content) {
    return fill(REGION, page, content);
  }

  static boolean hasSamples(String page) {
    return SAMPLE.matcher(page).find();
  }

  /** Replaces the text of each region {@code output-NAME} with the sample of that name. */
  static String fillSamples(String page, UnaryOperator<String> sample) {
    return fill(SAMPLE, page, name -> new Markdown().codeBlock(sample.apply(name)));
  }

  private static Pattern regions(String prefix) {
    return Pattern.compile("(?s)(<!-- generated: " + prefix + "(\\S+) -->).*?(<!-- end -->)");
  }

  private static String fill(Pattern regions, String page, Function<String, Markdown> content) {
    return regions
        .matcher(page)
        .replaceAll(region -> {
          String text = content.apply(region.group(2)).toString();
          if (text.isEmpty()) {
            throw new IllegalStateException("there is no content for " + region.group(1));
          }
          return "$1\n\n" + Matcher.quoteReplacement(text) + "\n$3";
        });
  }
}
