package io.baton.coordinator.ui;

import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.LockClaim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The locks as the status page lists them. Both the read and the result are bounded, because a
 * cluster can have 200,000 claims.
 *
 * @param listed the locks with the most waiters, and then those that have been held the longest
 * @param count the number of locks that were read
 * @param complete whether all claims were read
 */
record PageLocks(List<Lock> listed, int count, boolean complete) {
  private static final int MAX_CLAIMS_READ = 2_000;
  private static final int MAX_LOCKS = 100;
  private static final int MAX_NAMES = 3;

  /**
   * One lock, with its first holders and waiters.
   *
   * @param sinceMillis the time of the oldest grant, or 0 if no member holds the lock
   */
  record Lock(
      String group,
      String name,
      List<Holder> holders,
      int holderCount,
      List<String> waiters,
      int waiterCount,
      long sinceMillis) {}

  /** A claim that keeps others waiting. The member is empty if the claim has no owner. */
  record Holder(String member, String phase) {}

  /** Reads the locks with a function that returns the page for a page token. */
  static PageLocks read(Function<String, ListLocksResponse> pages) {
    List<LockClaim> claims = new ArrayList<>();
    String token = "";
    do {
      ListLocksResponse page = pages.apply(token);
      claims.addAll(page.getClaimsList());
      token = page.getNext();
    } while (!token.isEmpty() && claims.size() < MAX_CLAIMS_READ);
    Map<List<String>, List<LockClaim>> queues =
        claims.stream()
            .collect(
                Collectors.groupingBy(
                    claim -> List.of(claim.getGroup(), claim.getName()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<Lock> listed =
        queues.values().stream()
            .map(PageLocks::summarize)
            .sorted(
                Comparator.comparing(Lock::waiterCount, Comparator.reverseOrder())
                    .thenComparing(lock -> lock.sinceMillis() == 0)
                    .thenComparingLong(Lock::sinceMillis))
            .limit(MAX_LOCKS)
            .toList();
    return new PageLocks(listed, queues.size(), token.isEmpty());
  }

  private static Lock summarize(List<LockClaim> queue) {
    List<LockClaim> holders = queue.stream().filter(claim -> !waits(claim)).toList();
    List<LockClaim> waiters = queue.stream().filter(PageLocks::waits).toList();
    return new Lock(
        queue.get(0).getGroup(),
        queue.get(0).getName(),
        holders.stream()
            .limit(MAX_NAMES)
            .map(claim -> new Holder(claim.getMember(), claim.getPhase()))
            .toList(),
        holders.size(),
        waiters.stream().limit(MAX_NAMES).map(LockClaim::getMember).toList(),
        waiters.size(),
        holders.stream()
            .mapToLong(LockClaim::getHeldSinceMillis)
            .filter(millis -> millis != 0)
            .min()
            .orElse(0));
  }

  private static boolean waits(LockClaim claim) {
    return claim.getPhase().equals("WAITING");
  }
}
