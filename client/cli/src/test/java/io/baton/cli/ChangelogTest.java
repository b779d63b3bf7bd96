package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Page;
import io.baton.testing.Release;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies that a reader who follows the upgrade guide finds what changes for an installation. */
final class ChangelogTest {
  private static final Page CHANGELOG = Page.of(Page.ROOT.resolve("CHANGELOG.md"));

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1_0")
  void aReleaseListsTheChangesToCheck(Release release) {
    assertThat(CHANGELOG.text().split("\n## ", -1))
        .filteredOn(section -> section.startsWith(release.version() + "\n"))
        .singleElement()
        .asString()
        .contains("\n### Changes to check before you upgrade\n");
  }
}
