package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.internal.TimeFormats;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeFormatsTest {
  @ParameterizedTest
  @CsvSource({"500,500ms", "3000,3s", "3500,3.5s", "10000,10s", "60000,1m", "90000,90s"})
  void formatsASettingCompactly(long millis, String text) {
    assertThat(TimeFormats.setting(millis)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "-5,0 ms",
    "306,306 ms",
    "2232,2.23 s",
    "245000,4m 5s",
    "11460000,3h 11m",
    "1051200000,12d 4h"
  })
  void aSpanHasTwoUnitsAtMost(long millis, String text) {
    assertThat(TimeFormats.span(millis)).isEqualTo(text);
  }
}
