package io.baton.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.output.Terminal.Size;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalTest {
  @Test
  void theSizeIsWhatItSays() {
    assertThat(Terminal.parse("50 132\n")).contains(new Size(50, 132));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "50", "0 0", "50 132 1", "stty: no", "-1 5", "5 999999"})
  void whatIsNoSizeIsNone(String said) {
    assertThat(Terminal.parse(said)).isEmpty();
  }

  @Test
  void itsSizeIsAskedForOnceASecond() {
    AtomicLong now = new AtomicLong();
    AtomicInteger asked = new AtomicInteger();
    Terminal.Remembered size =
        new Terminal.Remembered(() -> new Size(24, asked.incrementAndGet()), now::get);

    assertThat(size.get()).isEqualTo(size.get());
    now.addAndGet(1_100_000_000);

    assertThat(size.get()).isEqualTo(new Size(24, 2));
  }
}
