package io.baton.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Page;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps packages small enough to browse, and the manual's pages short enough to read. */
@Tag(Tier.LINT)
final class SizeLimitsTest {
  private static final int MAX_FILES_PER_PACKAGE = 45;
  private static final int MAX_FILES_PER_TEST_PACKAGE = 60;
  private static final int MAX_WORDS_PER_PAGE = 3_500;

  /** Matches generated text, code blocks and the targets of links. */
  private static final Pattern NOT_PROSE =
      Pattern.compile(
          "(?s)<!-- generated: .*?<!-- end -->|<!-- The rest of this page .*"
              + "|```.*?```|]\\([^)\\s]+\\)");

  /** A word has a letter or a digit, so the separators of a table do not count. */
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]\\S*");

  @Test
  void noPackageOfMainCodeIsTooLargeToBrowse() throws IOException {
    Map<Path, Integer> sizes = new TreeMap<>();
    ModuleLayoutTest.mainSources().forEach(file -> sizes.merge(file.getParent(), 1, Integer::sum));

    assertThat(sizes)
        .isNotEmpty()
        .allSatisfy((directory, size) ->
            assertThat(size)
                .as("files in %s", directory)
                .isLessThanOrEqualTo(
                    ModuleLayoutTest.isProduct(directory)
                        ? MAX_FILES_PER_PACKAGE
                        : MAX_FILES_PER_TEST_PACKAGE));
  }

  @Test
  void noPageHasTooMuchProse() throws IOException {
    assertThat(Page.all())
        .filteredOn(page -> page.toString().startsWith("docs"))
        .filteredOn(page -> !page.text().contains("This page is generated"))
        .isNotEmpty()
        .allSatisfy(page ->
            assertThat(wordsOfProse(page))
                .as("words of prose in %s", page)
                .isBetween(1L, (long) MAX_WORDS_PER_PAGE));
  }

  private static long wordsOfProse(Page page) {
    return WORD.matcher(NOT_PROSE.matcher(page.text()).replaceAll("")).results().count();
  }
}
