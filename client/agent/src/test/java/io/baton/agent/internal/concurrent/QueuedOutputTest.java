package io.baton.agent.internal.concurrent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class QueuedOutputTest {
  @Test
  void aStalledReaderBlocksNoWriterAndLaterGetsTheLinesInOrderWithTheNumberOfDroppedOnes() {
    ByteArrayOutputStream reader = new ByteArrayOutputStream();
    QueuedOutput output = new QueuedOutput(reader);
    PrintStream log = new PrintStream(output, true, UTF_8);

    synchronized (reader) { // its write methods are synchronized
      IntStream.range(0, 5_000).forEach(log::println);
      assertThat(output.queue().flush(1)).isFalse();
    }
    assertThat(output.queue().flush(60_000)).isTrue();

    List<String> lines = reader.toString(UTF_8).lines().toList();
    List<Integer> kept =
        lines.stream().filter(line -> line.matches("\\d+")).map(Integer::valueOf).toList();
    int dropped =
        lines.stream()
            .filter(line -> line.startsWith("baton: dropped "))
            .mapToInt(line -> Integer.parseInt(line.replaceAll("\\D", "")))
            .sum();
    assertThat(kept).startsWith(0, 1, 2).isSorted().hasSize(5_000 - dropped);
    assertThat(dropped).isPositive();
  }
}
