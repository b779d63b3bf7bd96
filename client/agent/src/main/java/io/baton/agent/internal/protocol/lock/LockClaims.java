package io.baton.agent.internal.protocol.lock;

import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.GroupMembership;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.lock.LockClaim.Phase;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the locks that the agent holds or has requested in one group. There may be thousands, so
 * all of them are scanned only on a new stream or at the end of a session.
 *
 * <p>A lock that has become invalid is not released until the service releases it or its maximum
 * hold time has passed, because the service may still be working under it.
 */
public final class LockClaims {
  /** The limit of requests in flight, which also limits what the group sends in one turn. */
  private static final int MAX_IN_FLIGHT = 48;

  private static final LockClaim.Terms STRAY_TERMS = new LockClaim.Terms("", 1, 0, 0, false);

  private final String group;
  private final Map<Long, LockClaim> byNumber = new LinkedHashMap<>();
  private final Set<LockClaim> unsent = new LinkedHashSet<>();
  private final Set<LockClaim> inFlight = new HashSet<>();
  private final Set<LockClaim> unconfirmed = new LinkedHashSet<>();
  private final TreeSet<LockClaim> heldByEnd =
      new TreeSet<>(
          Comparator.comparingLong(LockClaim::endsAt).thenComparingLong(LockClaim::number));
  private final SupervisedClaims supervised = new SupervisedClaims();

  /** The claims that have reached their maximum hold time, and wait for their work to stop. */
  private final Set<LockClaim> overrun = new LinkedHashSet<>();

  private @Nullable LockValidityWindow validity;
  private long lastNumber;
  private boolean closing;

  public LockClaims(String group) {
    this.group = group;
  }

  // ------------------------------------------------------------------ inputs from the service

  public LockClaim request(LockClaim.Terms terms, Runnable onChange) {
    LockClaim claim = new LockClaim(++lastNumber, terms, onChange);
    if (closing) {
      claim.markOver(LockClaim.Refusal.CLOSED);
    } else {
      try {
        byNumber.put(claim.number(), claim);
        unsent.add(claim);
      } catch (Error e) {
        claim.abandon();
        throw e;
      }
    }
    return claim;
  }

  /** Returns the result of a request in a group that the agent has left. */
  public static LockClaim refuse(LockClaim.Terms terms) {
    LockClaim claim = new LockClaim(0, terms, () -> {});
    claim.markOver(LockClaim.Refusal.CLOSED);
    return claim;
  }

  /**
   * Restarts a claim's hold times, and returns whether it could. A persistent claim need not be
   * valid, because the cluster decides; see {@link LockClaim#awaitsExtension}.
   */
  public boolean extend(LockClaim claim, long atMostNanos, long atLeastNanos, long now) {
    if (claim.isPersisted() ? now >= claim.endsAt() : !claim.isValidAt(now)) {
      return false;
    }
    if (claim.isPersisted()) {
      claim.requestExtension();
      unsent.add(claim);
    }
    heldByEnd.remove(claim);
    claim.setHoldTimes(atMostNanos, atLeastNanos, now);
    heldByEnd.add(claim);
    supervised.onChanged(claim);
    return true;
  }

  /** Begins to supervise work. Returns false if its claim is not valid. */
  public boolean supervise(SupervisedWork work, long marginNanos, long now) {
    boolean valid = work.claim().isValidAt(now);
    if (valid) {
      supervised.add(work, marginNanos, now);
    }
    return valid;
  }

  /** Ends the supervision of work that has returned. */
  public void endSupervision(SupervisedWork work) {
    supervised.remove(work);
    if (work.claim().terms().job() == null) { // A run is released together with its result.
      releaseIfOverrun(work.claim());
    }
  }

  private void releaseIfOverrun(LockClaim claim) {
    if (overrun.contains(claim) && !supervised.covers(claim)) {
      if (claim.terms().job() != null) {
        claim.setJobResult(JobResult.TIMED_OUT);
      }
      beginRelease(claim);
    }
  }

  /** Releases a held claim, or withdraws an open one. */
  public void release(LockClaim claim) {
    if (claim.phase() == Phase.OPEN && claim.joinRevision() == 0) {
      discard(claim, null);
    } else if (claim.phase() == Phase.OPEN || claim.phase() == Phase.HELD) {
      beginRelease(claim);
    }
  }

  private void beginRelease(LockClaim claim) {
    heldByEnd.remove(claim);
    overrun.remove(claim);
    unconfirmed.remove(claim);
    supervised.onChanged(claim);
    unsent.add(claim);
    claim.markReleasing();
  }

  /** Invalidates a held claim that the cluster may keep in place until the service releases it. */
  private void lose(LockClaim claim) {
    claim.markLost();
    supervised.onChanged(claim);
  }

  /** Handles a granted or sent claim that the session no longer has. */
  private void leftSession(LockClaim claim) {
    if (!claim.terms().persistent() || claim.phase() == Phase.OPEN) {
      discard(claim, null);
    } else if (claim.phase() == Phase.HELD) {
      lose(claim);
    }
  }

  private void discard(LockClaim claim, LockClaim.@Nullable Refusal refusal) {
    heldByEnd.remove(claim);
    overrun.remove(claim);
    byNumber.remove(claim.number());
    unsent.remove(claim);
    inFlight.remove(claim);
    unconfirmed.remove(claim);
    supervised.onChanged(claim);
    claim.markOver(refusal);
  }

  /**
   * Withdraws the open claims and rejects new ones. Held locks stay held until they are released.
   */
  public void close() {
    if (!closing) {
      closing = true;
      all().stream().filter(claim -> claim.phase() == Phase.OPEN).forEach(this::release);
    }
  }

  /** Releases the claims that their callers could not release. */
  public void releaseAbandoned() {
    all().stream().filter(LockClaim::isAbandoned).forEach(this::release);
  }

  /** Asks the holders of the current locks and runs to finish. */
  public void requestReleases() {
    inUse().forEach(LockClaim::requestRelease);
  }

  public boolean awaitsRelease() {
    return inUse().anyMatch(LockClaim::isReleaseRequested);
  }

  private Stream<LockClaim> inUse() {
    return Stream.of(heldByEnd, overrun, supervised.claims()).flatMap(Set::stream);
  }

  public boolean isClosing() {
    return closing;
  }

  /** Ends all claims without notifying the cluster, because the agent has shut down. */
  public void closed() {
    endValidity();
    all().forEach(claim -> discard(claim, LockClaim.Refusal.CLOSED));
  }

  // ------------------------------------------------------------------ inputs from the cluster

  /**
   * Reconciles the claims with a complete set. A granted claim that is not listed is lost (protocol
   * rule 13), and requests without a response are sent again.
   *
   * @param listed the session's claims in this group, and then the agent's orphaned ones
   */
  public void completeSet(List<InboundMessage.ClaimState> listed) {
    Map<Long, InboundMessage.ClaimState> present = new HashMap<>();
    listed.forEach(s -> present.putIfAbsent(s.number(), s));
    inFlight.clear();
    // In the order of their numbers, a release stays ahead of the next request for that lock.
    unsent.clear();
    for (LockClaim claim : all()) {
      if (claim.phase() == Phase.RELEASING) {
        unsent.add(claim);
      } else if (!present.containsKey(claim.number())) {
        if (claim.epoch() == 0) {
          unsent.add(claim);
        } else {
          leftSession(claim);
        }
      }
      if (claim.awaitsExtension()) {
        unsent.add(claim);
      }
    }
    present.values().stream()
        .sorted(Comparator.comparingLong(InboundMessage.ClaimState::number))
        .forEach(this::onClaimState);
  }

  public void onClaimState(InboundMessage.ClaimState state) {
    LockClaim claim = byNumber.get(state.number());
    if (claim != null && claim.phase() == Phase.OPEN && state.job() != null) {
      claim.setJobStatus(state.job());
    }
    if (claim == null) {
      if (state.exists()) {
        LockClaim stray = new LockClaim(state.number(), STRAY_TERMS, () -> {});
        byNumber.put(stray.number(), stray);
        beginRelease(stray);
      }
    } else if (!state.exists()) {
      discard(claim, state.refused());
    } else if (state.persisted() != null && claim.phase() != Phase.RELEASING) {
      onPersisted(claim, state.epoch(), state.persisted());
    } else if (claim.phase() == Phase.OPEN) {
      inFlight.remove(claim);
      if (state.epoch() == 0) {
        claim.markQueued();
      } else {
        claim.markGranted(state.epoch());
        unconfirmed.add(claim);
      }
    } else if (unsent.contains(claim)) {
      // The claim was withdrawn meanwhile. Free its in-flight slot, so that its release can be
      // sent.
      inFlight.remove(claim);
    }
  }

  private void onPersisted(LockClaim claim, long epoch, InboundMessage.Persisted persisted) {
    inFlight.remove(claim);
    claim.markPersisted(persisted.extension());
    if (claim.phase() == Phase.HELD) {
      if (persisted.orphaned()) {
        lose(claim);
      }
    } else if (persisted.orphaned()) {
      beginRelease(claim); // The service never got the lock.
    } else {
      claim.markGranted(epoch);
      unconfirmed.add(claim);
    }
  }

  public void sessionGone() {
    endValidity();
    all().stream()
        .filter(claim -> claim.phase() != Phase.OPEN || claim.joinRevision() != 0)
        .forEach(this::leftSession);
  }

  // ------------------------------------------------------------------ time

  /**
   * Applies deadlines. This runs before anything else that the core does, so that no message
   * revives an expired lock.
   */
  public void expire(long now) {
    if (validity != null && validity.hasExpired(now)) {
      endValidity();
    }
    while (!heldByEnd.isEmpty() && now >= heldByEnd.first().endsAt()) {
      LockClaim ended = heldByEnd.first();
      ended.markMaxHoldTimeReached();
      overrun.add(ended);
      heldByEnd.remove(ended);
      releaseIfOverrun(ended);
    }
  }

  /** Escalates against work whose claim is lost. */
  public void enforceDeadlines(long now, CoreEffects effects) {
    if (!supervised.isEmpty()) {
      supervised.evaluate(now, effects, this::releaseIfOverrun);
    }
  }

  public void requireReconfirmation(long now, long timeoutNanos) {
    if (validity != null) {
      supervised.onAllChanged();
      validity.requireReconfirmation(now, timeoutNanos);
    }
  }

  private void endValidity() {
    if (validity != null) {
      supervised.onAllChanged();
      validity.end();
      validity = null;
    }
  }

  /** Ties the locks to the deadline of the current membership, and of no other. Level-triggered. */
  public void syncWithMembership(@Nullable GroupMembership current, long now) {
    long joinRevision = current == null ? 0 : current.joinRevision();
    if (validity != null && validity.joinRevision() != joinRevision) {
      endValidity();
    }
    if (current != null && now < current.deadline()) {
      validity =
          validity == null ? new LockValidityWindow(joinRevision, current.deadline()) : validity;
      if (current.deadline() > validity.validUntil()) {
        supervised.onAllChanged();
        validity.extendTo(current.deadline());
      }
    }
    if (!unconfirmed.isEmpty()) {
      boolean admitted = current != null && current.admitsGrantAt(now);
      List.copyOf(unconfirmed).forEach(claim -> confirm(claim, joinRevision, admitted, now));
    }
  }

  private void confirm(LockClaim claim, long joinRevision, boolean admitted, long now) {
    if (claim.joinRevision() != joinRevision) {
      beginRelease(claim);
    } else if (admitted && validity != null && validity.coversAt(now)) {
      unconfirmed.remove(claim);
      claim.markHeld(validity, now);
      heldByEnd.add(claim);
    }
  }

  // ------------------------------------------------------------------ outgoing messages

  public void sendPending(
      @Nullable GroupMembership current, long now, Consumer<OutboundMessage> out) {
    for (Iterator<LockClaim> next = unsent.iterator();
        next.hasNext() && inFlight.size() < MAX_IN_FLIGHT; ) {
      LockClaim claim = next.next();
      if (claim.phase() == Phase.RELEASING) {
        out.accept(claim.releaseMessage(group, now));
      } else if (claim.phase() == Phase.HELD) {
        out.accept(claim.extendMessage(group, now));
      } else if (current != null) {
        out.accept(claim.acquireMessage(group, current.joinRevision()));
      } else {
        continue;
      }
      next.remove();
      inFlight.add(claim);
    }
  }

  // ------------------------------------------------------------------ queries

  /**
   * Returns whether the service has ever requested a lock. From then on the agent renews as often
   * as a lease holder.
   */
  public boolean isInUse() {
    return lastNumber > 0;
  }

  /** Returns whether the service holds a lock that it has yet to release. */
  public boolean holdsLock() {
    return !heldByEnd.isEmpty() || !overrun.isEmpty();
  }

  /**
   * Returns whether a lock is held and has not expired, or is granted and waits for a valid
   * deadline.
   */
  public boolean needsDeadline() {
    for (LockClaim claim : heldByEnd) {
      if (claim.lostAt() != NanoTimes.DISTANT_PAST) {
        return true;
      }
    }
    return !overrun.isEmpty() || !unconfirmed.isEmpty();
  }

  /** Returns whether no supervised work is running. */
  public boolean isQuiescent() {
    return supervised.isEmpty();
  }

  /** Returns the names of the locks that the service has yet to release. */
  public List<String> heldNames() {
    return heldByEnd.stream().map(claim -> claim.terms().name()).toList();
  }

  /** Returns whether the coordinators have confirmed the end of every claim. */
  public boolean isEmpty() {
    return byNumber.isEmpty();
  }

  /** Returns whether every pending request has been sent. */
  public boolean isAllSent() {
    return unsent.isEmpty();
  }

  public long nextWake() {
    return Math.min(
        supervised.nextWake(), heldByEnd.isEmpty() ? NanoTimes.NEVER : heldByEnd.first().endsAt());
  }

  private List<LockClaim> all() {
    return List.copyOf(byNumber.values());
  }
}
