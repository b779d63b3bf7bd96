package io.baton.coordinator.service.level;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the policy of a version that serves from level 6 on, and supports level 8. */
final class LevelPolicyTest {
  private static final long DAY_MILLIS = Duration.ofHours(24).toMillis();

  private final LevelPolicy policy = new LevelPolicy(6, 8);

  private static LevelSupport justStarted(int level) {
    return new LevelSupport(level, 1);
  }

  private static LevelSupport forADay(int level) {
    return new LevelSupport(level, DAY_MILLIS);
  }

  private int target(int level, int voters, LevelSupport... responses) {
    return policy.target(level, voters, List.of(responses));
  }

  private boolean mustHandOver(int level, int voters, LevelSupport... responses) {
    return policy.mustHandOver(level, voters, List.of(responses));
  }

  @Test
  void onlyTheOldestServedLevelAndLaterOnesAreServed() {
    assertThat(policy.serves(5)).isFalse();
    assertThat(policy.serves(6)).isTrue();
    assertThat(policy.serves(8)).isTrue();
  }

  @Test
  void anUnservedLevelRisesAsSoonAsAMajoritySupportsTheOldestServedOne() {
    assertThat(target(1, 1, justStarted(8))).isEqualTo(6);
    assertThat(target(5, 3, justStarted(8), justStarted(6))).isEqualTo(6);
    assertThat(target(5, 3, justStarted(8), LevelSupport.NONE, justStarted(6))).isEqualTo(6);
  }

  @Test
  void anUnservedLevelRisesNoFurtherThanNecessary() {
    assertThat(target(5, 3, forADay(8), forADay(8), forADay(8))).isEqualTo(6);
  }

  @Test
  void anUnservedLevelStaysWithoutAMajority() {
    assertThat(target(4, 3, forADay(8))).isEqualTo(4);
    assertThat(target(4, 3, forADay(8), forADay(5), LevelSupport.NONE)).isEqualTo(4);
    assertThat(target(4, 4, forADay(8), forADay(8), forADay(5), forADay(5))).isEqualTo(4);
  }

  @Test
  void theLeaderHandsOverOnlyOnceNoMajorityCanFormAnyMore() {
    assertThat(mustHandOver(5, 3, forADay(8), forADay(5))).isFalse();
    assertThat(mustHandOver(5, 3, forADay(8), forADay(5), forADay(6))).isFalse();
    assertThat(mustHandOver(5, 3, forADay(8), forADay(5), LevelSupport.NONE)).isTrue();
    assertThat(mustHandOver(5, 4, forADay(8), forADay(5), forADay(5))).isTrue();
  }

  @Test
  void aLeaderThatServesNeverHandsOver() {
    assertThat(mustHandOver(6, 3, forADay(8), LevelSupport.NONE, LevelSupport.NONE)).isFalse();
  }

  @Test
  void aLaterLevelFollowsOnceEveryVoterHasSupportedItForADay() {
    LevelSupport almost = new LevelSupport(8, DAY_MILLIS - 1);

    assertThat(target(6, 3, forADay(8), forADay(8), almost)).isEqualTo(6);
    assertThat(target(6, 3, forADay(8), forADay(8), forADay(8))).isEqualTo(8);
  }

  @Test
  void aMajorityIsNotEnoughForALaterLevel() {
    assertThat(target(6, 3, forADay(8), forADay(8))).isEqualTo(6);
    assertThat(target(6, 3, forADay(8), forADay(8), LevelSupport.NONE)).isEqualTo(6);
    assertThat(target(6, 3, forADay(8), forADay(8), forADay(6))).isEqualTo(6);
  }

  @Test
  void aLaterLevelIsTheHighestThatAllVotersAndThisVersionSupport() {
    assertThat(target(6, 2, forADay(8), forADay(7))).isEqualTo(7);
    assertThat(target(6, 2, forADay(9), forADay(9))).isEqualTo(8);
    assertThat(target(8, 2, forADay(8), forADay(7))).as("a level never falls").isEqualTo(8);
  }
}
