package io.baton.coordinator.raft.digest;

import io.baton.coordinator.service.StateVerdict;
import io.baton.coordinator.service.StateVerdict.Kind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides from the voters' digests whose state is wrong. Performs no I/O.
 *
 * @param voters the number of all voters, including those that have reported nothing
 * @param digests the recent digests by voter, newest first
 */
record DigestTally(int voters, Map<String, List<StateDigest>> digests) {
  /**
   * Returns the verdict on a voter, or empty if no other voter has a comparable digest. The newest
   * comparison counts, so a difference that has disappeared stops no coordinator. If it is
   * disputed, an earlier one may decide, because a slow voter may not have reached the newest
   * index.
   */
  Optional<StateVerdict> verdictOn(String voter) {
    List<StateVerdict> verdicts =
        digests.getOrDefault(voter, List.of()).stream()
            .flatMap(digest -> judge(digest).stream())
            .toList();
    return verdicts.stream()
        .takeWhile(StateVerdict::isMismatch)
        .filter(verdict -> verdict.kind() == Kind.DIVERGED)
        .findFirst()
        .or(() -> verdicts.stream().findFirst());
  }

  private Optional<StateVerdict> judge(StateDigest own) {
    List<StateDigest> votes =
        digests.values().stream()
            .flatMap(recent -> recent.stream().filter(own::isComparableTo).limit(1))
            .toList();
    return votes.size() < 2
        ? Optional.empty()
        : Optional.of(new StateVerdict(kind(own, votes), own.index()));
  }

  private Kind kind(StateDigest own, List<StateDigest> votes) {
    if (hasMajority(own, votes) || votes.stream().allMatch(own::equals)) {
      return Kind.MATCHES;
    }
    return votes.stream()
            .anyMatch(other -> other.level() == own.level() && hasMajority(other, votes))
        ? Kind.DIVERGED
        : Kind.DISPUTED;
  }

  private boolean hasMajority(StateDigest digest, List<StateDigest> votes) {
    return 2 * Collections.frequency(votes, digest) > voters;
  }
}
