package io.baton.run.postgres.decision;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the offset that a primary reports for each standby. That is the flushed offset, unless
 * commits wait for the replay, as with {@code synchronous_commit = remote_apply}. A standby whose
 * replay has stopped then leaves the in-sync set like one that receives nothing. Not thread-safe.
 */
public final class StandbyConfirmations {
  /** What a streaming standby has confirmed. */
  public record Confirmed(long flushed, long replayed) {}

  private final Set<String> judgedByReplay = new HashSet<>();
  private Set<String> previousWaiters = Set.of();
  private long previousOffset;

  /**
   * Handles a sample of the primary, and returns the offsets by member.
   *
   * @param waiters identifies the commits that wait for standbys
   * @param offset the primary's offset, sampled after the waiters
   * @param alwaysApply whether {@code remote_apply} is the server's default
   */
  public Map<String, Long> onSample(
      Map<String, Confirmed> standbys,
      List<String> synchronous,
      Set<String> waiters,
      long offset,
      boolean alwaysApply) {
    // A session can choose remote_apply itself. Its commit still waits after all have flushed it.
    boolean waitsForReplay =
        !Collections.disjoint(waiters, previousWaiters)
            && synchronous.stream()
                .map(standbys::get)
                .allMatch(standby -> standby != null && standby.flushed() >= previousOffset);
    if (waitsForReplay) {
      judgedByReplay.addAll(synchronous);
    }
    Map<String, Long> offsets = new TreeMap<>();
    standbys.forEach((member, confirmed) -> {
      if (confirmed.replayed() >= previousOffset) {
        judgedByReplay.remove(member);
      }
      boolean byReplay = alwaysApply || judgedByReplay.contains(member);
      offsets.put(
          member,
          byReplay ? Math.min(confirmed.replayed(), confirmed.flushed()) : confirmed.flushed());
    });
    previousWaiters = waiters;
    previousOffset = offset;
    return offsets;
  }
}
