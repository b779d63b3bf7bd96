package io.baton.dbscheduler;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoggerNamesTest {
  @ParameterizedTest
  @CsvSource({"false, io.baton.dbscheduler.DeadNodeMonitor", "true, io.baton.dbscheduler.Lookout"})
  void aSystemPropertySelectsTheEarlierName(String legacy, String name) {
    System.setProperty("io.baton.legacyLoggerNames", legacy);
    try {
      assertThat(LoggerNames.of(DeadNodeMonitor.class, "Lookout")).isEqualTo(name);
    } finally {
      System.clearProperty("io.baton.legacyLoggerNames");
    }
  }
}
