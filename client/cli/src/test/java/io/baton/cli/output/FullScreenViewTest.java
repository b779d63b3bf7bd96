package io.baton.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class FullScreenViewTest {
  @Test
  void restoresTheTerminalOnceAndDrawsNothingAfterClose() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    FullScreenView screen = new FullScreenView(new PrintStream(out, true, StandardCharsets.UTF_8));

    screen.close();
    screen.draw("late", 24);
    screen.close();

    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo(FullScreenView.OPEN + FullScreenView.CLOSE);
  }
}
