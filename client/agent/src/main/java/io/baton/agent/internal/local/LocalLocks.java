package io.baton.agent.internal.local;

import static io.baton.agent.internal.local.LocalCoordinator.SESSION;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.internal.protocol.lock.LockClaim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The locks and job runs of an agent in local mode. The rules are those of a cluster: claims are
 * granted in order of arrival, and the smallest number of permits among the holders applies.
 */
final class LocalLocks {
  private static final LockClaim.Refusal TAKEN =
      new LockClaim.Refusal(true, new AgentProblem(ProblemCode.UNAVAILABLE, "the lock is taken"));
  private static final long NANOS_PER_MILLI = 1_000_000;

  private record LockId(String group, String name) {}

  private record ClaimId(String group, long number) {}

  /**
   * A claim that is waiting (epoch 0), is held, or was released before its minimum hold time had
   * passed.
   */
  private static final class Entry {
    final OutboundMessage.Acquire request;
    long epoch;
    long expiresNanos;
    @Nullable JobStatus jobStatus;

    Entry(OutboundMessage.Acquire request) {
      this.request = request;
    }

    LockId lock() {
      return new LockId(request.group(), request.name());
    }

    InboundMessage.ClaimState state() {
      return new InboundMessage.ClaimState(
          SESSION, request.group(), request.number(), true, epoch, null, jobStatus, null);
    }
  }

  private final Map<LockId, List<Entry>> queues = new HashMap<>();
  private final Map<ClaimId, Entry> claims = new LinkedHashMap<>();
  private final PriorityQueue<Entry> released =
      new PriorityQueue<>(Comparator.comparingLong(entry -> entry.expiresNanos));
  private final Map<LockId, LocalJobRecord> jobs = new HashMap<>();
  private long lastEpoch;

  InboundMessage acquire(OutboundMessage.Acquire request, long wallMillis) {
    ClaimId id = new ClaimId(request.group(), request.number());
    Entry repeated = claims.get(id);
    if (repeated != null) {
      return repeated.state();
    }
    Entry entry = new Entry(request);
    if (request.job() != null) {
      LocalJobRecord record = jobOf(entry);
      boolean granted = record.apply(request.job(), !queues.containsKey(entry.lock()), wallMillis);
      entry.jobStatus = record.status(wallMillis);
      if (!granted) {
        return new InboundMessage.ClaimState(
            SESSION, id.group(), id.number(), false, 0, null, entry.jobStatus, null);
      }
    }
    List<Entry> queue = queues.computeIfAbsent(entry.lock(), any -> new ArrayList<>());
    queue.add(entry);
    if (grant(queue).isEmpty() && !request.waits()) {
      queue.remove(entry);
      return absent(id, TAKEN);
    }
    claims.put(id, entry);
    return entry.state();
  }

  private LocalJobRecord jobOf(Entry entry) {
    return jobs.computeIfAbsent(entry.lock(), any -> new LocalJobRecord());
  }

  List<InboundMessage> release(OutboundMessage.Release request, long nowNanos, long wallMillis) {
    ClaimId id = new ClaimId(request.group(), request.number());
    List<InboundMessage> responses = new ArrayList<>(List.of(absent(id, null)));
    Entry entry = claims.remove(id);
    if (entry != null && request.result() != null) {
      jobOf(entry).finish(request.result(), wallMillis);
    }
    if (entry != null && entry.epoch != 0 && request.minHoldMillis() > 0) {
      entry.expiresNanos = nowNanos + request.minHoldMillis() * NANOS_PER_MILLI;
      released.add(entry);
    } else if (entry != null) {
      responses.addAll(remove(entry));
    }
    return responses;
  }

  /** Frees the locks whose minimum hold time has passed, and returns the resulting grants. */
  List<InboundMessage> expire(long nowNanos) {
    List<InboundMessage> grants = new ArrayList<>();
    while (nextExpiryNanos() <= nowNanos) {
      grants.addAll(remove(released.remove()));
    }
    return grants;
  }

  long nextExpiryNanos() {
    Entry next = released.peek();
    return next == null ? Long.MAX_VALUE : next.expiresNanos;
  }

  /** Returns the claims that are held or waiting. */
  List<InboundMessage.ClaimState> states() {
    return claims.values().stream().map(Entry::state).toList();
  }

  private List<InboundMessage> remove(Entry entry) {
    List<Entry> queue = queues.get(entry.lock());
    if (queue == null || (queue.remove(entry) && queue.isEmpty())) {
      queues.remove(entry.lock());
      return List.of();
    }
    return grant(queue);
  }

  private List<InboundMessage> grant(List<Entry> queue) {
    List<InboundMessage> grants = new ArrayList<>();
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

  private static InboundMessage absent(ClaimId id, LockClaim.@Nullable Refusal refusal) {
    return new InboundMessage.ClaimState(
        SESSION, id.group(), id.number(), false, 0, refusal, null, null);
  }
}
