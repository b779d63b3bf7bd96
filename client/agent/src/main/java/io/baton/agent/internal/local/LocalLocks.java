package io.baton.agent.internal.local;

import static io.baton.agent.internal.local.LocalCoordinator.SESSION;

import io.baton.agent.internal.protocol.Claim;
import io.baton.agent.internal.protocol.Inbound;
import io.baton.agent.internal.protocol.Outbound;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The locks of an agent in local mode. The rules are those of a cluster: claims are granted in the
 * order of their arrival, and the smallest number of permits among the holders counts.
 */
final class LocalLocks {
  private static final Claim.Refusal TAKEN = new Claim.Refusal(true, "the lock is taken");
  private static final long NANOS_PER_MILLI = 1_000_000;

  private record LockId(String group, String name) {}

  private record ClaimId(String group, long number) {}

  /** A claim that waits (epoch 0), is held, or was released before its minimum time had passed. */
  private static final class Entry {
    final Outbound.Acquire request;
    long epoch;
    long expiresNanos;

    Entry(Outbound.Acquire request) {
      this.request = request;
    }

    LockId lock() {
      return new LockId(request.group(), request.name());
    }

    Inbound.ClaimState state() {
      return new Inbound.ClaimState(SESSION, request.group(), request.number(), true, epoch, null);
    }
  }

  private final Map<LockId, List<Entry>> queues = new HashMap<>();
  private final Map<ClaimId, Entry> claims = new LinkedHashMap<>();
  private final PriorityQueue<Entry> released =
      new PriorityQueue<>(Comparator.comparingLong(entry -> entry.expiresNanos));
  private long lastEpoch;

  Inbound acquire(Outbound.Acquire request) {
    ClaimId id = new ClaimId(request.group(), request.number());
    Entry repeated = claims.get(id);
    if (repeated != null) {
      return repeated.state();
    }
    Entry entry = new Entry(request);
    List<Entry> queue = queues.computeIfAbsent(entry.lock(), any -> new ArrayList<>());
    queue.add(entry);
    if (grant(queue).isEmpty() && !request.waits()) {
      queue.remove(entry);
      return absent(id, TAKEN);
    }
    claims.put(id, entry);
    return entry.state();
  }

  List<Inbound> release(Outbound.Release request, long nowNanos) {
    ClaimId id = new ClaimId(request.group(), request.number());
    List<Inbound> responses = new ArrayList<>(List.of(absent(id, null)));
    Entry entry = claims.remove(id);
    if (entry != null && entry.epoch != 0 && request.restMillis() > 0) {
      entry.expiresNanos = nowNanos + request.restMillis() * NANOS_PER_MILLI;
      released.add(entry);
    } else if (entry != null) {
      responses.addAll(remove(entry));
    }
    return responses;
  }

  /** Frees the locks whose minimum time has passed, and returns the grants that follow. */
  List<Inbound> expire(long nowNanos) {
    List<Inbound> grants = new ArrayList<>();
    while (nextExpiryNanos() <= nowNanos) {
      grants.addAll(remove(released.remove()));
    }
    return grants;
  }

  long nextExpiryNanos() {
    Entry next = released.peek();
    return next == null ? Long.MAX_VALUE : next.expiresNanos;
  }

  /** The claims that are held or waiting. */
  List<Inbound.ClaimState> states() {
    return claims.values().stream().map(Entry::state).toList();
  }

  private List<Inbound> remove(Entry entry) {
    List<Entry> queue = queues.get(entry.lock());
    if (queue == null || (queue.remove(entry) && queue.isEmpty())) {
      queues.remove(entry.lock());
      return List.of();
    }
    return grant(queue);
  }

  private List<Inbound> grant(List<Entry> queue) {
    List<Inbound> grants = new ArrayList<>();
    int holders = 0;
    int permits = Integer.MAX_VALUE;
    for (Entry entry : queue) {
      permits = Math.min(permits, entry.request.permits());
      if (++holders > permits) {
        break;
      }
      if (entry.epoch == 0) {
        entry.epoch = ++lastEpoch;
        grants.add(entry.state());
      }
    }
    return grants;
  }

  private static Inbound absent(ClaimId id, Claim.@Nullable Refusal refusal) {
    return new Inbound.ClaimState(SESSION, id.group(), id.number(), false, 0, refusal);
  }
}
