package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.HistoryRetention;
import org.junit.jupiter.api.Test;

final class CrashLoopHistoryTest {
  private static final String TRY =
      "> started A g\n> lapsed A g because=SERVICE_FAILED\n> stopped A g\n";

  private final Scenario scenario = new Scenario();

  @Test
  void theTriesOfACrashLoopDisplaceNoEarlierHandover() {
    scenario.continueWith("> create g\n> open A\n> join A g a READY\n" + TRY.repeat(5));
    int before = events(HistoryLane.LEASES);

    scenario.continueWith(TRY.repeat(50));

    assertThat(events(HistoryLane.LEASES)).isEqualTo(before);
    assertThat(events(HistoryLane.CRASH_LOOPS)).isGreaterThan(50);
  }

  private int events(HistoryLane lane) {
    return scenario.state().historyRetentions().get("g").pages().stream()
        .filter(page -> page.lane() == lane)
        .mapToInt(HistoryRetention.Page::events)
        .sum();
  }
}
