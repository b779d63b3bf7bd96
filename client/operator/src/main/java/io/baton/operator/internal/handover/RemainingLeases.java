package io.baton.operator.internal.handover;

import io.baton.health.GroupHealth;
import io.baton.health.ReleaseDescriptions;
import io.baton.proto.v1.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The leases that drained members still hold, grouped by holder, with descriptions of what each is
 * waiting for. This class does no I/O.
 */
public final class RemainingLeases {
  /** The maximum number of holders to list by name. */
  private static final int MAX_LISTED = 20;

  /** The empty set of leases. */
  public static final RemainingLeases NONE = new RemainingLeases(new TreeMap<>());

  private final SortedMap<String, List<Lease>> byHolder;

  private RemainingLeases(SortedMap<String, List<Lease>> byHolder) {
    this.byHolder = byHolder;
  }

  /** Groups the leases of drained members by holder. */
  public static RemainingLeases of(List<Lease> leases) {
    return new RemainingLeases(
        leases.stream()
            .collect(
                Collectors.groupingBy(
                    lease -> holder(lease.getGroup(), lease.getMember()),
                    TreeMap::new,
                    Collectors.toList())));
  }

  /** Returns the display name of a member, for example {@code pay-1 of payments}. */
  public static String holder(String group, String member) {
    return member + " of " + group;
  }

  /** Returns whether no lease remains, which means that the drain is complete. */
  public boolean isEmpty() {
    return byHolder.isEmpty();
  }

  /** Returns the number of leases. */
  public int count() {
    return byHolder.values().stream().mapToInt(List::size).sum();
  }

  /** Returns the holders, in the format of {@link #holder}. */
  Set<String> holders() {
    return byHolder.keySet();
  }

  /** Returns the holders that are neither giving up a lease nor waiting for another group. */
  Set<String> idleHolders() {
    return byHolder.entrySet().stream()
        .filter(entry -> entry.getValue().stream().allMatch(RemainingLeases::isIdle))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static boolean isIdle(Lease lease) {
    return !lease.hasRelease()
        && lease.getRevokedAtRevision() == 0
        && lease.getDrainWaitsFor().isEmpty();
  }

  /** Returns a group for which a lease is waiting in the drain of a host or a zone. */
  Optional<String> awaitedGroup() {
    return byHolder.values().stream()
        .flatMap(List::stream)
        .map(Lease::getDrainWaitsFor)
        .filter(group -> !group.isEmpty())
        .findFirst();
  }

  /** Returns the leases whose holders are finishing their work. */
  List<Lease> releasing() {
    return byHolder.values().stream()
        .flatMap(List::stream)
        .filter(GroupHealth::isReleasing)
        .toList();
  }

  /**
   * Returns one line for each holder that is finishing its work, with the deadline that applies.
   */
  List<String> releaseLines(long nowMillis) {
    return byHolder.entrySet().stream()
        .filter(entry -> entry.getValue().stream().anyMatch(GroupHealth::isReleasing))
        .limit(MAX_LISTED)
        .map(entry ->
            entry.getKey() + slots(entry.getValue()) + describeWait(entry.getValue(), nowMillis))
        .toList();
  }

  /** Returns a progress line if the set of holders has changed, and otherwise an empty list. */
  public List<String> changesSince(RemainingLeases before) {
    if (isEmpty() || byHolder.keySet().equals(before.byHolder.keySet())) {
      return List.of();
    }
    int more = byHolder.size() - MAX_LISTED;
    return List.of(
        "waiting for "
            + byHolder.keySet().stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
            + (more > 0 ? " and " + more + " more" : ""));
  }

  /**
   * Returns one line for each holder, which states what the holder is waiting for and how to
   * investigate.
   */
  public List<String> lines(long nowMillis) {
    List<String> lines = new ArrayList<>();
    byHolder.forEach((holder, leases) ->
        lines.add("  " + holder + slots(leases) + describeWait(leases, nowMillis)));
    if (lines.size() <= MAX_LISTED) {
      return lines;
    }
    List<String> first = new ArrayList<>(lines.subList(0, MAX_LISTED));
    first.add("  and " + (lines.size() - MAX_LISTED) + " more; to list all, run: baton leases");
    return first;
  }

  private static String slots(List<Lease> leases) {
    return leases.size() == 1 ? "" : ", " + leases.size() + " slots";
  }

  private static String describeWait(List<Lease> leases, long nowMillis) {
    Optional<Lease> releasing = leases.stream().filter(GroupHealth::isReleasing).findFirst();
    if (releasing.isPresent()) {
      return ": still finishing its work, "
          + ReleaseDescriptions.progress(releasing.get().getRelease(), nowMillis);
    }
    Lease first = leases.get(0);
    if (!first.getDrainWaitsFor().isEmpty()) {
      return ": waiting for group " + first.getDrainWaitsFor() + " to be drained first";
    }
    if (first.getRevokedAtRevision() != 0) {
      return ": its lease is revoked, but it has not stopped yet";
    }
    return ": no member can take over yet; for details, run: baton explain "
        + first.getGroup()
        + (first.getSlot() == 0 ? "" : " --slot " + first.getSlot());
  }
}
