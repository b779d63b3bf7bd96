package io.baton.coordinator.service.level;

import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/**
 * Decides when the feature level rises without an operator.
 *
 * <p>A level below {@code oldestServed} is only a format in which data was stored, so it rises at
 * once. A majority is enough for that, because otherwise one dead coordinator would keep the
 * cluster closed. A later level needs every voter, and a day in which an upgrade can be rolled
 * back.
 *
 * @param oldestServed the lowest level at which a leader serves
 * @param latest the highest level that this version supports
 */
public record LevelPolicy(int oldestServed, int latest) {
  /** This version serves at the level of the previous release, and at its own. */
  public static final LevelPolicy CURRENT =
      new LevelPolicy(FeatureLevel.SIXTH, FeatureLevel.LATEST);

  static final long ROLLBACK_WINDOW_MILLIS = TimeUnit.HOURS.toMillis(24);

  /** Returns whether a leader may serve a cluster at the given level. */
  public boolean serves(int level) {
    return level >= oldestServed;
  }

  /**
   * Returns the level that the cluster should have, which is {@code level} if it must not rise yet.
   *
   * @param responses what the voters that have been heard so far support, including the leader
   */
  int target(int level, int voters, Collection<LevelSupport> responses) {
    if (!serves(level)) {
      return isMajority(supporters(responses), voters) ? oldestServed : level;
    }

    boolean settled =
        responses.size() == voters
            && responses.stream().allMatch(each -> each.uptimeMillis() >= ROLLBACK_WINDOW_MILLIS);
    int common = responses.stream().mapToInt(LevelSupport::level).reduce(latest, Math::min);
    return settled ? Math.max(level, common) : level;
  }

  /** Returns whether the leader cannot serve, whatever the remaining voters will respond. */
  boolean mustHandOver(int level, int voters, Collection<LevelSupport> responses) {
    int outstanding = voters - responses.size();
    return !serves(level) && !isMajority(supporters(responses) + outstanding, voters);
  }

  private long supporters(Collection<LevelSupport> responses) {
    return responses.stream().filter(each -> serves(each.level())).count();
  }

  private static boolean isMajority(long count, int voters) {
    return count > voters / 2;
  }
}
