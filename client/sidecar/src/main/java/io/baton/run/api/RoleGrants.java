package io.baton.run.api;

import com.google.gson.JsonObject;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.lock.LockRequest;
import io.baton.run.api.SlotQueue.Ticket;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Refusal;
import io.baton.run.core.Outcome;
import io.baton.run.core.SupervisorDriver;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Grants the member's slots, each as a task of {@link GroupHandle#runIfActive}, for which a
 * handover waits. Thread-safe.
 */
final class RoleGrants {
  private static final long RETRY_MILLIS = 10;

  private final MemberSlots slots;
  private final GrantKeeper keeper;
  private final LocalApi.Listener listener;

  /** Why a holder had to be killed while its lease was being handed over. */
  private final Map<Lease, String> forcedStops = new ConcurrentHashMap<>();

  RoleGrants(MemberSlots slots, GrantKeeper keeper, LocalApi.Listener listener) {
    this.listener = listener;
    this.slots = slots;
    this.keeper = keeper;
  }

  void onAssigned(List<Lease> leases) {
    slots.add(leases);
    Lease first = leases.get(0);
    listener.log(
        isRole(leases) ? "active under epoch " + first.epoch() : "active for " + describe(leases));
  }

  /** The agent calls this only after the leases' tasks have returned. */
  void onRevoked(List<Lease> leases, Cause cause) {
    slots.remove(leases);
    String why = cause.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    listener.log((isRole(leases) ? "passive" : "passive for " + describe(leases)) + ": " + why);
    List<String> reasons =
        leases.stream().map(forcedStops::remove).filter(Objects::nonNull).toList();
    if (!reasons.isEmpty()) {
      throw new ForcedStopException("the holder was killed: " + reasons.get(0));
    }
  }

  private static boolean isRole(List<Lease> leases) {
    return leases.size() == 1 && leases.get(0).slot() == 0;
  }

  private static String describe(List<Lease> leases) {
    return leases.size() == 1 ? "slot " + leases.get(0).slot() : leases.size() + " slots";
  }

  /** Takes a place in the queue now, and returns the work that waits for the slot and grants it. */
  GrantThreads.Work enqueue(GroupHandle group, int slot, boolean shared) {
    Ticket ticket = new Ticket(slot, shared);
    slots.enqueue(ticket);
    return request -> {
      try {
        serve(group, request, ticket);
      } finally {
        slots.dequeue(ticket);
      }
    };
  }

  private void serve(GroupHandle group, GrantRequest request, Ticket ticket)
      throws InterruptedException, Refusal {
    long startNanos = System.nanoTime();
    Duration maxWait = request.maxWait().orElse(LockRequest.FOREVER);
    while (true) {
      Optional<Integer> slot =
          slots.await(ticket, maxWait.minusNanos(System.nanoTime() - startNanos));
      if (slot.isEmpty()) {
        throw ApiError.NOT_ACTIVE.because(
            slots.current().stream().anyMatch(lease -> ticket.accepts(lease.slot()))
                ? "another request of this member holds the role, or the lease is about to expire"
                : "this member is not active, or does not hold that slot");
      }
      if (tryHold(group, request, slot.get(), ticket.shared)) {
        return;
      }
      Thread.sleep(RETRY_MILLIS);
      slots.putBack(ticket);
    }
  }

  /** Returns false if the lease admits no new work after all. */
  private boolean tryHold(GroupHandle group, GrantRequest request, int slot, boolean shared)
      throws InterruptedException {
    if (group.runIfActive(slot, lease -> hold(request, lease, shared))) {
      return true;
    }
    // Under hold-if-fenced, only the method without a slot admits work on an unconfirmed lease.
    AtomicBoolean held = new AtomicBoolean();
    group.runIfActive(lease -> {
      if (lease.slot() == slot) {
        held.set(true);
        hold(request, lease, shared);
      }
    });
    return held.get();
  }

  private void hold(GrantRequest request, Lease lease, boolean shared) throws InterruptedException {
    keeper.admit(request, lease);
    JsonObject details = new JsonObject();
    details.addProperty("slot", lease.slot());
    Ending ending = keeper.hold(request, lease, details);
    if (ending instanceof Ending.Abandoned abandoned && lease.isReleaseRequested()) {
      forcedStops.put(lease, abandoned.reason());
    } else if (lease.isValid() && !lease.isReleaseRequested()) {
      failure(request, ending, shared).ifPresent(failure -> report(lease, failure));
    }
  }

  /** A holder that was killed may have worked for all slots, and is replaced under their leases. */
  private void report(Lease lease, Outcome failure) {
    if (failure.kind() == Outcome.Kind.CRASHED && slots.current().size() > 1) {
      listener.onSlotFailed(lease, SupervisorDriver.withHint(failure.text()));
    } else {
      listener.onRoleFailed(failure);
    }
  }

  /** A shared holder serves one of the program's clients, whose bad request may be to blame. */
  private static Optional<Outcome> failure(GrantRequest request, Ending ending, boolean shared) {
    if (ending instanceof Ending.Released released && released.failed() && !shared) {
      return Optional.of(
          Outcome.Kind.CRASHED.because(
              "the work of %s failed: %s"
                  .formatted(request.holder(), released.report().forCluster("an error"))));
    }
    return ending instanceof Ending.Abandoned abandoned
            && !abandoned.killedAtDeadline()
            && !request.holder().isCondemned()
        ? Optional.of(Outcome.Kind.KILLED.because(abandoned.reason()))
        : Optional.empty();
  }
}
