package io.baton.jepsen.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommitHistoryTest {
  private static Commit commit(String node, long streak, long sent) {
    return new Commit(sent, node, streak, sent, sent + 1);
  }

  private static CommitHistory history(Commit... commits) {
    return new CommitHistory(List.of(commits));
  }

  @Test
  void aPauseIsClippedToTheIntervalAndCountsEvenIfWritesNeverResume() {
    CommitHistory history = history(commit("a", 1, 9), commit("b", 2, 49), commit("b", 2, 59));

    assertThat(history.longestPause(0, 70)).hasNanos(40);
    assertThat(history.longestPause(20, 45)).hasNanos(25);
    assertThat(history.longestPause(0, 200)).hasNanos(140);
  }

  @Test
  void onlyAcknowledgedNumbersCanBeLost() {
    assertThat(history(commit("a", 1, 10), commit("a", 1, 20)).missingFrom(Set.of(10L, 30L)))
        .containsExactly(commit("a", 1, 20));
  }

  @Test
  void aThawedOrRestartedPrimaryIsASecondPrimary() {
    Commit thawed = commit("a", 1, 40);
    Commit restarted = commit("a", 3, 50);
    CommitHistory history =
        history(
            commit("a", 1, 10),
            commit("b", 2, 20),
            commit("b", 2, 30),
            thawed,
            restarted,
            commit("b", 2, 60));

    assertThat(history.fromSecondPrimary()).containsExactly(thawed, restarted);
  }

  @Test
  void neitherADelayedAcknowledgementNorAFailbackIsASecondPrimary() {
    Commit delayed = new Commit(15, "a", 1, 15, 25);
    CommitHistory history =
        history(
            commit("a", 1, 10),
            commit("b", 2, 20),
            delayed,
            commit("b", 2, 30),
            commit("a", 3, 40));

    assertThat(history.fromSecondPrimary()).isEmpty();
  }
}
