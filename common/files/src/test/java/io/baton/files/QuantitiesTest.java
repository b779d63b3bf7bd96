package io.baton.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantitiesTest {
  @ParameterizedTest
  @CsvSource({
    "500ms, 500",
    "3s, 3000",
    "1.5s, 1500",
    "5m, 300000",
    "1h, 3600000",
    "0, 0",
    "0s, 0",
    "10 s, 10000",
    "5S, 5000",
    "10 min, 600000",
    "1m30s, 90000",
    "30s 1m, 90000",
    "1 h 30 min, 5400000",
    "2 days, 172800000",
    "1d, 86400000",
    "5 seconds, 5000",
    "PT5S, 5000",
    "P1D, 86400000",
    "1w, 604800000",
    "250 msec, 250",
    "0.25 h, 900000"
  })
  void parsesCommonDurationFormats(String text, long millis) {
    assertThat(Quantities.duration(text)).isEqualTo(Duration.ofMillis(millis));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          soon   | 'soon' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          ''     | '' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          -5s    | '-5s' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          5 s x  | '5 s x' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          5 y    | '5 y' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          PTS    | 'PTS' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          PT99999999999999999S | 'PT99999999999999999S' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          PT0.0001S | 'PT0.0001S' is shorter than 1ms
          5      | '5' has no unit: write 5s or 5ms
          1,5s   | '1,5s' contains a comma: write 1.5s if that is what you mean
          5s 10s | '5s 10s' is more than one duration: write each unit once, and no comma
          0.4ms  | '0.4ms' is shorter than 1ms
          999999999999999w | '999999999999999w' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          """)
  void explainsWhyADurationIsInvalid(String text, String message) {
    assertThatThrownBy(() -> Quantities.duration(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(message);
  }

  @Property(tries = 200)
  void aDurationSurvivesARoundTrip(@ForAll @LongRange(min = 0, max = 4_000_000_000L) long millis) {
    Duration duration = Duration.ofMillis(millis);

    assertThat(Quantities.duration(Quantities.text(duration))).isEqualTo(duration);
  }

  @ParameterizedTest
  @CsvSource({
    "64KB, 65536", "512MB, 536870912", "2GB, 2147483648", "2GiB, 2147483648", "1TB, 1099511627776",
    "64 mb, 67108864", "1.5g, 1610612736", "64Mi, 67108864", "100 B, 100", "0, 0",
    "1TB 512GB, 1649267441664", "512MB 1GB, 1610612736", "1.024GB, 1099511627"
  })
  void parsesCommonSizeFormats(String text, long bytes) {
    assertThat(Quantities.bytes(text)).isEqualTo(bytes);
  }

  @Test
  void explainsWhyASizeIsInvalid() {
    assertThatThrownBy(() -> Quantities.bytes("64"))
        .hasMessage("'64' has no unit: write 64MB or 64GB");
    assertThatThrownBy(() -> Quantities.bytes("1,5GB"))
        .hasMessage("'1,5GB' contains a comma: write 1.5gb if that is what you mean");
    assertThatThrownBy(() -> Quantities.bytes("1GB 2GB"))
        .hasMessage("'1GB 2GB' is more than one size: write each unit once, and no comma");
    for (String invalid : new String[] {"10%", "", "many", "-1MB", "999999999999999TB"}) {
      assertThatThrownBy(() -> Quantities.bytes(invalid))
          .hasMessage("'" + invalid + "' is not a size: write 64KB, 512MB or 2GB");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "5, 5",
    "-3, -3",
    "\u22123, -3",
    "+7, 7",
    "10_000, 10000",
    "1e+06, 1000000",
    "5.0, 5"
  })
  void parsesWholeNumbersAsPeopleAndTemplatesWriteThem(String text, long number) {
    assertThat(Quantities.wholeNumber(text)).isEqualTo(number);
  }

  @ParameterizedTest
  @ValueSource(strings = {"two", "1.5", "", "1e99", "99999999999999999999", "5s", "1__0"})
  void rejectsAnInvalidWholeNumber(String text) {
    assertThatThrownBy(() -> Quantities.wholeNumber(text))
        .hasMessage("'" + text + "' is not a whole number");
  }

  @Test
  void rejectsAnAmbiguousThousandsSeparator() {
    for (String thousand : new String[] {"1.000", "1,000"}) {
      assertThatThrownBy(() -> Quantities.wholeNumber(thousand))
          .hasMessage("'" + thousand + "' is ambiguous: write 1000 if that is what you mean");
    }
  }

  @Test
  void choicesAndBooleansIgnoreCaseAndSeparatorStyle() {
    Map<String, Integer> words = Map.of("active-passive", 1);

    assertThat(Quantities.choice("Active_Passive ", words)).isEqualTo(1);
    assertThat(Quantities.bool("On")).isTrue();
    assertThat(Quantities.bool("no")).isFalse();
    assertThatThrownBy(() -> Quantities.choice("passive", words))
        .hasMessage("'passive' is not one of active-passive");
    assertThatThrownBy(() -> Quantities.bool("1")).hasMessage("'1' is neither true nor false");
  }
}
