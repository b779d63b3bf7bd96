package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.AccountUsage;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Stores all lock claims, indexed by epoch and by lock. The apply thread owns the table, and other
 * threads read it only through queries.
 */
public final class LockTable {
  private final TreeMap<Long, LockClaimState> claims = new TreeMap<>();
  private final TreeMap<String, TreeMap<String, TreeMap<Long, LockClaimState>>> queues =
      new TreeMap<>();
  private final TreeMap<String, Count> counts = new TreeMap<>();
  private final TreeMap<String, TreeSet<Owned>> persistentByAgent = new TreeMap<>();
  private final AccountUsage usage = new AccountUsage();
  private LockEpoch epoch = LockEpoch.NONE;

  /**
   * The number of claims in a group.
   *
   * @param owned the number of claims that belong to a session or were revoked from one, which
   *     excludes orphaned ones and those that only serve out their minimum hold time
   */
  public record Count(int all, int owned) {}

  /** A persistent claim as its agent knows it. */
  private record Owned(String group, long number, long epoch) {
    static final Comparator<Owned> ORDER =
        Comparator.comparing(Owned::group)
            .thenComparingLong(Owned::number)
            .thenComparingLong(Owned::epoch);

    static Owned of(LockClaimState claim) {
      return new Owned(claim.group(), claim.number(), claim.epoch());
    }
  }

  public LockTable() {}

  /** Returns the number of claims, in any phase, by account. */
  public AccountUsage usage() {
    return usage;
  }

  public Count count(String group) {
    return counts.getOrDefault(group, new Count(0, 0));
  }

  private void count(@Nullable LockClaimState claim, int delta) {
    if (claim != null) {
      usage.add(claim.account(), delta);
      Count previous = count(claim.group());
      Count updated =
          new Count(previous.all() + delta, previous.owned() + (claim.session() == 0 ? 0 : delta));
      counts.compute(claim.group(), (group, any) -> updated.all() == 0 ? null : updated);
    }
  }

  /** Returns all claims, oldest first. */
  public Collection<LockClaimState> claims() {
    return Collections.unmodifiableCollection(claims.values());
  }

  /** Returns the claim with the given epoch, or null if there is none. */
  public @Nullable LockClaimState claim(long epoch) {
    return claims.get(epoch);
  }

  /** Returns the names of the group's locks that have at least one claim. */
  public NavigableSet<String> names(String group) {
    var locks = queues.get(group);
    return locks == null
        ? Collections.emptyNavigableSet()
        : Collections.unmodifiableNavigableSet(locks.navigableKeySet());
  }

  /** Returns the claims on a lock, oldest first. Waiting claims come after all others. */
  public Collection<LockClaimState> queue(String group, String name) {
    var locks = queues.get(group);
    var queue = locks == null ? null : locks.get(name);
    return queue == null ? List.of() : Collections.unmodifiableCollection(queue.values());
  }

  /** Returns the claims on all locks of a group. */
  public List<LockClaimState> claimsIn(String group) {
    return names(group).stream().flatMap(name -> queue(group, name).stream()).toList();
  }

  /** Returns an agent's persistent claims, whether they are held or orphaned. */
  public List<LockClaimState> persistentOf(String agent) {
    TreeSet<Owned> owned = persistentByAgent.get(agent);
    return owned == null
        ? List.of()
        : owned.stream().map(each -> Objects.requireNonNull(claim(each.epoch()))).toList();
  }

  /** Returns the agent's latest persistent claim with this number, or null if there is none. */
  public @Nullable LockClaimState persistentOf(String agent, String group, long number) {
    TreeSet<Owned> owned = persistentByAgent.get(agent);
    Owned latest = owned == null ? null : owned.floor(new Owned(group, number, Long.MAX_VALUE));
    return latest != null && latest.group().equals(group) && latest.number() == number
        ? claim(latest.epoch())
        : null;
  }

  /** Returns the epoch that the next claim gets in a round with the given time. */
  public long nextEpoch(long atMillis) {
    return epoch.next(atMillis);
  }

  public LockEpoch epoch() {
    return epoch;
  }

  public void put(LockEpoch next) {
    epoch = next;
  }

  public void put(LockClaimState claim) {
    unindex(claims.put(claim.epoch(), claim));
    index(claim);
    queues
        .computeIfAbsent(claim.group(), group -> new TreeMap<>())
        .computeIfAbsent(claim.name(), name -> new TreeMap<>())
        .put(claim.epoch(), claim);
  }

  private void index(LockClaimState claim) {
    count(claim, 1);
    if (claim.persistence() != null) {
      persistentByAgent
          .computeIfAbsent(claim.persistence().agent(), agent -> new TreeSet<>(Owned.ORDER))
          .add(Owned.of(claim));
    }
  }

  private void unindex(@Nullable LockClaimState claim) {
    count(claim, -1);
    if (claim != null && claim.persistence() != null) {
      persistentByAgent.computeIfPresent(
          claim.persistence().agent(),
          (agent, owned) -> owned.remove(Owned.of(claim)) && owned.isEmpty() ? null : owned);
    }
  }

  void remove(LockClaimState claim) {
    unindex(claims.remove(claim.epoch()));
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
