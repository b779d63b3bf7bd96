package io.baton.operator.internal;

import io.baton.proto.v1.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Leases that a drain is to take yet, by their holders, each with what it waits for. Pure. */
public final class RemainingLeases {
  /** More lines than these are a number. */
  private static final int NAMED = 20;

  /** None. */
  public static final RemainingLeases NONE = new RemainingLeases(new TreeMap<>());

  private final SortedMap<String, List<Lease>> byHolder;

  private RemainingLeases(SortedMap<String, List<Lease>> byHolder) {
    this.byHolder = byHolder;
  }

  /** Those of members that are drained. */
  public static RemainingLeases of(List<Lease> leases) {
    return new RemainingLeases(
        leases.stream()
            .collect(
                Collectors.groupingBy(
                    lease -> holder(lease.getGroup(), lease.getMember()),
                    TreeMap::new,
                    Collectors.toList())));
  }

  /** A member by its full name, for people. */
  public static String holder(String group, String member) {
    return member + " of " + group;
  }

  /** Whether the drain is done. */
  public boolean isEmpty() {
    return byHolder.isEmpty();
  }

  /** How many leases. */
  public int count() {
    return byHolder.values().stream().mapToInt(List::size).sum();
  }

  /** The members that hold them, as {@link #holder} names them. */
  Set<String> holders() {
    return byHolder.keySet();
  }

  /** The leases whose holders are finishing their work. */
  List<Lease> releasing() {
    return byHolder.values().stream()
        .flatMap(List::stream)
        .filter(ReleaseDescriptions::isPending)
        .toList();
  }

  /** One line for each holder that is finishing its work, with the deadline that applies. */
  List<String> releaseLines(long nowMillis) {
    return byHolder.entrySet().stream()
        .filter(entry -> entry.getValue().stream().anyMatch(ReleaseDescriptions::isPending))
        .limit(NAMED)
        .map(entry -> entry.getKey() + slots(entry.getValue()) + why(entry.getValue(), nowMillis))
        .toList();
  }

  /** What to say of progress; nothing where the holders are the same. */
  public List<String> since(RemainingLeases before) {
    if (byHolder.keySet().equals(before.byHolder.keySet())) {
      return List.of();
    }
    return List.of("waits for " + String.join(", ", byHolder.keySet()));
  }

  /** One line a holder: what it waits for, and where to look. */
  public List<String> lines(long nowMillis) {
    List<String> lines = new ArrayList<>();
    byHolder.forEach(
        (holder, leases) -> lines.add("  " + holder + slots(leases) + why(leases, nowMillis)));
    if (lines.size() <= NAMED) {
      return lines;
    }
    List<String> first = new ArrayList<>(lines.subList(0, NAMED));
    first.add("  and " + (lines.size() - NAMED) + " more: baton leases");
    return first;
  }

  private static String slots(List<Lease> leases) {
    return leases.size() == 1 ? "" : ", " + leases.size() + " slots";
  }

  private static String why(List<Lease> leases, long nowMillis) {
    Optional<Lease> releasing = leases.stream().filter(ReleaseDescriptions::isPending).findFirst();
    if (releasing.isPresent()) {
      return ": still finishing its work, "
          + ReleaseDescriptions.progress(releasing.get().getRelease(), nowMillis);
    }
    Lease first = leases.get(0);
    if (!first.getDrainWaitsFor().isEmpty()) {
      return ": its turn comes after group " + first.getDrainWaitsFor();
    }
    if (first.getRevokedAtRevision() != 0) {
      return ": was told to stop, and has not yet";
    }
    return ": nobody can take over yet; see why: baton explain "
        + first.getGroup()
        + (first.getSlot() == 0 ? "" : " --slot " + first.getSlot());
  }
}
