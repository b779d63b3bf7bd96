package io.baton.jepsen.replication;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Computes pauses, losses and overlapping primaries from commits in order of acknowledgement. */
record CommitHistory(List<Commit> commits) {
  /** Returns the longest part of the interval in which no node acknowledged a commit. */
  Duration longestPause(long fromNanos, long toNanos) {
    long longest = 0;
    long previous = fromNanos;
    for (Commit commit : commits) {
      long at = commit.acknowledgedNanos();
      if (at > fromNanos && at < toNanos) {
        longest = Math.max(longest, at - previous);
        previous = at;
      }
    }
    return Duration.ofNanos(Math.max(longest, toNanos - previous));
  }

  List<Commit> missingFrom(Set<Long> stored) {
    return commits.stream().filter(commit -> !stored.contains(commit.number())).toList();
  }

  /**
   * Returns the commits that were sent and acknowledged while another node was certainly a primary
   * too. Of two such primaries, the one that stopped first counts as the second primary.
   */
  List<Commit> fromSecondPrimary() {
    Map<Long, Commit> first = new HashMap<>();
    Map<Long, Commit> last = new HashMap<>();
    for (Commit commit : commits) {
      first.putIfAbsent(commit.streak(), commit);
      last.put(commit.streak(), commit);
    }
    Function<Commit, Commit> end = commit -> last.getOrDefault(commit.streak(), commit);
    return commits.stream()
        .filter(commit ->
            first.values().stream()
                .anyMatch(other ->
                    !other.node().equals(commit.node())
                        && other.acknowledgedNanos() < commit.sentNanos()
                        && commit.acknowledgedNanos() < end.apply(other).sentNanos()
                        && end.apply(commit).sentNanos() < end.apply(other).sentNanos()))
        .toList();
  }
}
