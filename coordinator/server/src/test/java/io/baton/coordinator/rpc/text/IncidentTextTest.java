package io.baton.coordinator.rpc.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentTextTest {
  @ParameterizedTest
  @CsvSource({
    "10200, 11200, 11.20 s",
    "10199, 11200, 10.20 s to 11.20 s",
    "100, 66000, at most 1m 6s",
    "5000, , at least 5.00 s",
    "0, , unknown"
  })
  void aDowntimeIsOneDurationOnlyIfItsBoundsAreWithinASecond(long min, Long max, String text) {
    OptionalLong upper = max == null ? OptionalLong.empty() : OptionalLong.of(max);

    assertThat(IncidentText.downtime(min, upper)).isEqualTo(text);
  }
}
