package io.baton.coordinator.raft.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.port.LogStatus;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class PeerPathsTest {
  private static final List<String> N3 = List.of("n3");

  private long now;
  private final PeerPaths paths = new PeerPaths("n1", () -> now);

  @Test
  void aPathIsSlowOnlyIfFourRoundTripsInARowAre() {
    for (int i = 0; i < 4; i++) {
      assertThat(paths.roundTripMicros()).isEmpty();
      paths.onRoundTrip("n2", 200_000_000);
    }
    assertThat(paths.roundTripMicros()).containsEntry("n2", 200_000L);

    paths.onRoundTrip("n2", 1_000_000);
    paths.onRoundTrip("n2", 900_000_000);
    assertThat(paths.roundTripMicros()).containsEntry("n2", 1_000L);
  }

  @Test
  void aPathIsBrokenOnlyWhileItsTestsKeepFailing() {
    paths.onTested("n3", PeerPaths.Port.API, false);
    lead(60, 0);
    assertThat(paths.unreachable(PeerPaths.Port.API)).isEmpty();
    paths.onTested("n3", PeerPaths.Port.API, false);
    assertThat(paths.unreachable(PeerPaths.Port.API)).isEqualTo(N3);
    assertThat(paths.unreachable(PeerPaths.Port.RAFT)).isEmpty();
    paths.onTested("n3", PeerPaths.Port.API, true);
    assertThat(paths.unreachable(PeerPaths.Port.API)).isEmpty();
  }

  @Test
  void aRestartedCoordinatorIsNoBrokenPath() {
    lead(60, 0);
    assertThat(paths.confirmed("n2", N3, now)).isEqualTo(N3);
    lead(60, 5_000);
    lead(4, 0);
    long justAfterTheRestart = now;
    lead(60, 0);
    assertThat(paths.confirmed("n2", N3, justAfterTheRestart)).isEmpty();
    assertThat(paths.confirmed("n3", List.of("n2"), justAfterTheRestart)).isEmpty();
    assertThat(paths.confirmed("n2", N3, now)).isEqualTo(N3);
  }

  private void lead(int seconds, long silentMillisOfN3) {
    paths.observe(
        new LogStatus(
            LogStatus.RaftRole.LEADER,
            1,
            "n1",
            1,
            1,
            1,
            List.of(
                new LogStatus.PeerStatus("n2", "", true, 1, 0, false),
                new LogStatus.PeerStatus("n3", "", true, 1, silentMillisOfN3, false))));
    now += TimeUnit.SECONDS.toNanos(seconds);
  }
}
