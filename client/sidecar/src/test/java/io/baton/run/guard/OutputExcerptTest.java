package io.baton.run.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which lines of a failed program's output are logged. */
final class OutputExcerptTest {
  private static String excerpt(String lines) {
    return String.join(" ", OutputRelay.excerpt(List.of(lines.split(" "))));
  }

  @Test
  void onlyTheLastLinesAreKept() {
    assertThat(excerpt("1 2 3 4 5 6 7")).isEqualTo("3 4 5 6 7");
  }

  @Test
  void colorsAndOtherEscapeSequencesAreRemoved() {
    assertThat(
            OutputRelay.excerpt(
                List.of(
                    "\u001b[1;31mERROR\u001b(B\u001b[m: disk\tfull",
                    "\u001b[0m",
                    "\u001b]0;title\u0007see \u001b]8;;file:///log\u001b\\the log\u009b2K")))
        .containsExactly("ERROR: disk full", "see the log");
  }
}
