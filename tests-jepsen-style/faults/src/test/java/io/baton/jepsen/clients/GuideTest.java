package io.baton.jepsen.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Checkout;
import io.baton.testing.Page;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guide's snippets are excerpts of the programs that the other tests run. */
final class GuideTest {
  @ParameterizedTest
  @CsvSource({
    "python, python/tests/gunicorn_conf.py python/tests/guide.py python/tests/guide_work.py"
        + " python/tests/fence.py",
    "js, node/tests/service.mjs node/tests/fence.mjs",
    "go, go/internal/service/main.go go/testdata/fence/main.go"
  })
  void everySnippetIsPartOfATestedProgram(String language, String files) throws IOException {
    StringBuilder programs = new StringBuilder();
    for (String file : files.split(" ", -1)) {
      programs.append(Files.readString(Languages.source(file)));
    }
    Page guide = Page.of(Checkout.root().resolve("docs/guides/other-languages.md"));

    assertThat(guide.blocks(language))
        .isNotEmpty()
        .allSatisfy(block -> assertThat(programs).containsIgnoringWhitespaces(block));
  }
}
