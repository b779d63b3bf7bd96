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
  void parsesRowsAndColumns() {
    assertThat(Terminal.parse("50 132\n")).contains(new Size(50, 132));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "50", "0 0", "50 132 1", "stty: no", "-1 5", "5 999999"})
  void ignoresAnInvalidSize(String output) {
    assertThat(Terminal.parse(output)).isEmpty();
  }

  @Test
  void cachesTheSizeForOneSecond() {
    AtomicLong now = new AtomicLong();
    AtomicInteger queries = new AtomicInteger();
    Terminal.CachedSize size =
        new Terminal.CachedSize(() -> new Size(24, queries.incrementAndGet()), now::get);

    assertThat(size.get()).isEqualTo(size.get());
    now.addAndGet(1_100_000_000);

    assertThat(size.get()).isEqualTo(new Size(24, 2));
  }
}
