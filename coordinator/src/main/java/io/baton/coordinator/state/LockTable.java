package io.baton.coordinator.state;

import io.baton.coordinator.state.model.LockClaimState;
import io.baton.coordinator.state.model.LockEpoch;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All claims, by epoch and by lock. Owned by the apply thread; others see it only within a query.
 */
public final class LockTable {
  private final TreeMap<Long, LockClaimState> claims = new TreeMap<>();
  private final TreeMap<String, TreeMap<String, TreeMap<Long, LockClaimState>>> queues =
      new TreeMap<>();
  private final TreeMap<String, Count> counts = new TreeMap<>();
  private LockEpoch epoch = LockEpoch.NONE;

  /**
   * The claims of a group.
   *
   * @param owned those that do not rest
   */
  public record Count(int all, int owned) {}

  LockTable() {}

  public Count count(String group) {
    return counts.getOrDefault(group, new Count(0, 0));
  }

  private void count(@Nullable LockClaimState claim, int step) {
    if (claim != null) {
      Count was = count(claim.group());
      Count now = new Count(was.all() + step, was.owned() + (claim.session() == 0 ? 0 : step));
      counts.compute(claim.group(), (group, any) -> now.all() == 0 ? null : now);
    }
  }

  /** The oldest first. */
  public Collection<LockClaimState> claims() {
    return Collections.unmodifiableCollection(claims.values());
  }

  /** The claim of that epoch, or null. */
  public @Nullable LockClaimState claim(long epoch) {
    return claims.get(epoch);
  }

  /** The locks of a group that have a claim. */
  public NavigableSet<String> names(String group) {
    var locks = queues.get(group);
    return locks == null
        ? Collections.emptyNavigableSet()
        : Collections.unmodifiableNavigableSet(locks.navigableKeySet());
  }

  /** The claims of a lock, the oldest first: those that wait come after all others. */
  public Collection<LockClaimState> queue(String group, String name) {
    var locks = queues.get(group);
    var queue = locks == null ? null : locks.get(name);
    return queue == null ? List.of() : Collections.unmodifiableCollection(queue.values());
  }

  /** The claims of all locks of a group. */
  List<LockClaimState> claimsIn(String group) {
    return names(group).stream().flatMap(name -> queue(group, name).stream()).toList();
  }

  LockEpoch epoch() {
    return epoch;
  }

  void put(LockEpoch next) {
    epoch = next;
  }

  void put(LockClaimState claim) {
    count(claims.put(claim.epoch(), claim), -1);
    count(claim, 1);
    queues
        .computeIfAbsent(claim.group(), group -> new TreeMap<>())
        .computeIfAbsent(claim.name(), name -> new TreeMap<>())
        .put(claim.epoch(), claim);
  }

  void remove(LockClaimState claim) {
    count(claims.remove(claim.epoch()), -1);
    queues.computeIfPresent(
        claim.group(),
        (group, locks) -> {
          locks.computeIfPresent(
              claim.name(),
              (name, queue) -> {
                queue.remove(claim.epoch());
                return queue.isEmpty() ? null : queue;
              });
          return locks.isEmpty() ? null : locks;
        });
  }
}
