package io.baton.run.os;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SignalTest {
  @ParameterizedTest
  @CsvSource({"TERM,15", "SIGINT,2", "sigwinch,28", "3,3", "SIGRTMIN+3,37", "RTMAX-1,63"})
  void aSignalIsParsedByNameOrNumber(String text, int number) {
    assertThat(Signal.parse(text)).contains(new Signal(number));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "SIG", "0", "65", "-9", "TERMINATE", "RTMIN+31"})
  void anythingElseIsRejected(String text) {
    assertThat(Signal.parse(text)).isEmpty();
  }
}
