package io.baton.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Page;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles every Java code block of the README and the manual, with {@code surroundings.txt}. */
@Tag(Tier.SLOW)
final class JavaExamplesTest {
  @TempDir private Path classes;

  @Test
  void everyExampleCompilesAndUsesNothingDeprecated() throws IOException {
    String surroundings = Files.readString(Path.of("src/test/resources/surroundings.txt"));
    // The example there is a copy of a fault test, which needs the harness.
    List<Page> pages =
        Page.all().stream()
            .filter(page -> !page.toString().contains("tests-jepsen-style"))
            .toList();
    List<JavaFileObject> sources = JavaBlocks.of(pages, surroundings);

    assertThat(sources).hasSizeGreaterThan(20);
    assertThat(JavaBlocks.compile(sources, classes)).doesNotContain("[deprecation]", "[removal]");
  }
}
