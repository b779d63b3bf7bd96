package io.baton.cli.command.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.job.Schedule;
import io.baton.run.job.CronExpression;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CronZoneTest {
  @ParameterizedTest
  @CsvSource({
    "0 6 * * *, LANG, C, Europe/Berlin",
    "0 6 * * *, TZ, :/etc/localtime, Europe/Berlin",
    "0 6 * * *, TZ, /usr/share/zoneinfo/Europe/Berlin, Europe/Berlin",
    "17 * * * *, TZ, America/New_York, UTC"
  })
  void aLineIsInTheMachinesZone(String line, String variable, String value, String zone) {
    assertThat(schedule(line, variable, value).description()).endsWith("(" + zone + ")");
  }

  @ParameterizedTest
  @CsvSource({"TZ, UTC", "CRON_TZ, America/New_York", "TZ, CET-1"})
  void aVariableThatOnlySomeDaemonsObeyNeedsADecision(String variable, String value) {
    assertThatThrownBy(() -> schedule("0 6 * * *", variable, value))
        .hasMessageContainingAll(variable + " is " + value, "add --time-zone");
  }

  @Test
  void theJobsZoneTakesThePlaceOfTheMachines() {
    Schedule schedule = schedule("0 6 * * *", "LANG", "C").withJobZone(ZoneId.of("Asia/Tokyo"));

    assertThat(schedule.description()).isEqualTo("crontab 0 6 * * * (Asia/Tokyo)");
  }

  private static Schedule schedule(String line, String variable, String value) {
    return CronZone.schedule(
        CronExpression.parse(line), Map.of(variable, value), ZoneId.of("Europe/Berlin"));
  }
}
