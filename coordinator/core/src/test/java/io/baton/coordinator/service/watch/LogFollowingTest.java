package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.port.LogStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests when a follower counts as too far behind to confirm a view. */
final class LogFollowingTest {
  private long applied;
  private long committed;
  private long flushed;
  private long term = 1;
  private long appliedTerm = 1;
  private long millis;
  private final LogFollowing following =
      new LogFollowing(
          () ->
              new LogStatus(
                  LogStatus.RaftRole.FOLLOWER,
                  term,
                  "n1",
                  applied,
                  appliedTerm,
                  committed,
                  flushed,
                  List.of(),
                  List.of(),
                  Map.of()));

  /** Lets time pass while each 100 ms commit and apply some entries. */
  private boolean keepsUpAfter(int seconds, int commits, int applies) {
    boolean result = true;
    for (int i = 0; i < 10 * seconds; i++) {
      committed += commits;
      applied = Math.min(committed, applied + applies);
      millis += 100;
      result = following.keepsUp(TimeUnit.MILLISECONDS.toNanos(millis));
    }
    return result;
  }

  @Test
  void aRestartedCoordinatorIsBehindUntilItHasReplayedItsLog() {
    flushed = 100;
    assertThat(keepsUpAfter(1, 0, 0)).as("before the commit index is known").isFalse();
    committed = 100;
    assertThat(keepsUpAfter(1, 0, 9)).isFalse();
    assertThat(keepsUpAfter(1, 0, 9)).isTrue();
  }

  @Test
  void entriesThatTheLeaderHasTruncatedAreNotAwaited() {
    flushed = 100;
    assertThat(keepsUpAfter(1, 1, 1)).isFalse();
    flushed = 10;
    assertThat(keepsUpAfter(1, 0, 1)).isTrue();
  }

  @Test
  void aFollowerThatIsAlwaysAFewEntriesBehindKeepsUp() {
    committed = 30;

    assertThat(keepsUpAfter(60, 10, 10)).isTrue();
  }

  @Test
  void aStalledFollowerIsBehindUntilItHasCaughtUp() {
    assertThat(keepsUpAfter(1, 0, 0)).isTrue();
    assertThat(keepsUpAfter(1, 1, 0)).isTrue();
    assertThat(keepsUpAfter(2, 1, 0)).isFalse();
    assertThat(keepsUpAfter(1, 1, 100)).isTrue();
  }

  @Test
  void aFollowerIsBehindWhileItsNewLeadersCommitNothing() {
    assertThat(keepsUpAfter(1, 1, 1)).isTrue();
    term = 2;
    assertThat(keepsUpAfter(1, 0, 0)).as("shortly after the election").isTrue();
    term = 3;
    assertThat(keepsUpAfter(2, 0, 0)).isFalse();
    term = 4;
    appliedTerm = 3;
    assertThat(keepsUpAfter(1, 0, 0)).as("in the next term without a commit").isFalse();
    appliedTerm = 4;
    assertThat(keepsUpAfter(1, 0, 0)).isTrue();
  }

  @Test
  void aFollowerThatAdvancesFarBehindNeverKeepsUp() {
    assertThat(keepsUpAfter(1, 0, 0)).isTrue();
    committed = 1_000;
    boolean unused = keepsUpAfter(3, 10, 10);

    for (int second = 0; second < 60; second++) {
      assertThat(keepsUpAfter(1, 10, 10)).as("second %d", second).isFalse();
    }
  }
}
