package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.state.command.Round;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests when a follower counts as too far behind to confirm a view, or to be ready. */
final class LogFollowingTest {
  private long applied;
  private long committed;
  private boolean leaderReported = true;
  private long flushed;
  private long term = 1;
  private long appliedTerm = 1;
  private long millis;
  private final LogFollowing following = new LogFollowing(new FollowerLog(), 0);

  /** Lets time pass while each 100 ms commit and apply some entries. */
  private boolean keepsUpAfter(int seconds, int commits, int applies) {
    boolean result = true;
    for (int i = 0; i < 10 * seconds; i++) {
      committed += commits;
      applied = Math.min(committed, applied + applies);
      millis += 100;
      result = following.update(true, TimeUnit.MILLISECONDS.toNanos(millis)).confirmsViews();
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
  void aRestartedCoordinatorIsBehindUntilItHasTheEntriesThatItMissed() {
    flushed = 100;
    committed = 100;
    applied = 100;
    leaderReported = false;
    assertThat(keepsUpAfter(1, 0, 0)).as("before the leader's report").isFalse();
    committed = 101;
    leaderReported = true;
    assertThat(keepsUpAfter(1, 0, 0)).isFalse();
    assertThat(keepsUpAfter(1, 0, 1)).isTrue();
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
    var _ = keepsUpAfter(3, 10, 10);

    for (int second = 0; second < 60; second++) {
      assertThat(keepsUpAfter(1, 10, 10)).as("second %d", second).isFalse();
    }
  }

  private String lagAfter(long elapsedMillis) {
    for (long end = millis + elapsedMillis; millis < end; ) {
      millis += 100;
      following.update(true, TimeUnit.MILLISECONDS.toNanos(millis));
    }
    return following.status().lag();
  }

  @Test
  void aReadyCoordinatorHasOneSecondToApplyAnEntry() {
    assertThat(lagAfter(100)).isEmpty();
    committed = 1;
    assertThat(lagAfter(900)).isEmpty();
    assertThat(lagAfter(200)).endsWith("applied 0 of 1 entries");
    applied = 1;
    assertThat(lagAfter(100)).isEmpty();
  }

  @Test
  void aFollowerUnderLoadIsReadyOnceItHasAppliedWhatItMissed() {
    committed = 50;
    assertThat(lagAfter(100)).endsWith("applied 0 of 50 entries");
    committed = 60;
    applied = 50;
    assertThat(lagAfter(100)).isEmpty();
  }

  @Test
  void aFollowerThatWasCutOffIsNotReadyUntilItHasAppliedWhatItMissed() {
    assertThat(lagAfter(100)).isEmpty();
    leaderReported = false;
    assertThat(lagAfter(100)).startsWith("the leader has not reported");
    leaderReported = true;
    committed = 50;
    assertThat(lagAfter(100)).endsWith("applied 0 of 50 entries");
  }

  @Test
  void aCoreThreadThatWasStuckIsNotReadyUntilItHasAppliedWhatItMissed() {
    assertThat(lagAfter(100)).isEmpty();
    assertThat(following.status().isStale(TimeUnit.MILLISECONDS.toNanos(millis + 900))).isFalse();
    millis += 1_200;
    committed = 50;
    assertThat(following.status().isStale(TimeUnit.MILLISECONDS.toNanos(millis))).isTrue();
    assertThat(lagAfter(100)).endsWith("applied 0 of 50 entries");
  }

  /** Readiness ends the doubt about the accounts, so it must not need a working disk. */
  @Test
  void readinessDoesNotWaitForACommitThatStalledDisksPrevent() {
    flushed = 5;
    term = 2;
    assertThat(keepsUpAfter(5, 0, 0)).isFalse();
    assertThat(following.status().lag()).isEmpty();
  }

  private final class FollowerLog implements ReplicatedLog {
    @Override
    public LogStatus status() {
      return new LogStatus(
          LogStatus.RaftRole.FOLLOWER,
          term,
          "n1",
          applied,
          appliedTerm,
          committed,
          flushed,
          List.of(),
          List.of(),
          Map.of());
    }

    @Override
    public OptionalLong committedByLeader() {
      return leaderReported ? OptionalLong.of(committed) : OptionalLong.empty();
    }

    @Override
    public void propose(Round round) {}

    @Override
    public void stepDown(String why) {}

    @Override
    public void transferLeadership(String why) {}
  }
}
