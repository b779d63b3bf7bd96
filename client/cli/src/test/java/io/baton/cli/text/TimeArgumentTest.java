package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeArgumentTest {
  private static final Instant NOW = Instant.parse("2026-11-21T08:06:57.980Z");

  @ParameterizedTest
  @CsvSource({
    "30m, 2026-11-21T07:36:57.980Z",
    "1d, 2026-11-20T08:06:57.980Z",
    "1h30m, 2026-11-21T06:36:57.980Z",
    "now, 2026-11-21T08:06:57.980Z",
    "Today, 2026-11-21T00:00:00Z",
    "yesterday, 2026-11-20T00:00:00Z",
    "8:05, 2026-11-21T08:05:00Z",
    "08:05:30, 2026-11-21T08:05:30Z",
    "22:00, 2026-11-20T22:00:00Z",
    "2026-11-18, 2026-11-18T00:00:00Z",
    "2026-11-18 00:15, 2026-11-18T00:15:00Z",
    "2026-11-18T00:15, 2026-11-18T00:15:00Z",
    "2026-11-18T00:15:30.250Z, 2026-11-18T00:15:30.250Z",
    "2026-11-18 01:15+01:00, 2026-11-18T00:15:00Z"
  })
  void parsesRelativeAndAbsoluteTimes(String text, Instant moment) {
    assertThat(TimeArgument.parse(text, NOW)).isEqualTo(moment);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "noon", "25:00", "2026-13-01", "2026-11-18 25:00", "5", "21.11.2026"})
  void rejectsAnInvalidTime(String text) {
    assertThatThrownBy(() -> TimeArgument.parse(text, NOW))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(
            "'" + text + "' is not a valid time; use 30m, 1d, yesterday, 08:15 or");
  }
}
