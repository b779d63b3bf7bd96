package io.baton.coordinator.service.extension;

import io.baton.coordinator.service.expiry.LeaseClock;
import io.baton.coordinator.state.command.Command;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Holds back the commands that rely on an agent's deadline, until a majority confirms that no
 * extension has moved that deadline, and that none will (protocol rule 23). A consent never
 * expires, so it may arrive late, even in a later term. Owned by the core thread.
 *
 * <p>It asks the voters of the applied configuration. Tickets of a later one have higher indexes
 * than any barrier. For tickets of an earlier one, it waits until their extensions have run out
 * (protocol rule 24).
 */
final class ExpiryBarrier {
  private static final long RETRY_NANOS = LeaseClock.TICK_NANOS / 2;

  private final ExtensionVoter voter;
  private final WaitingFailovers waiting;
  private final AtomicBoolean retryQueued = new AtomicBoolean();

  /** The barriers of the commands that were due at the last call. */
  private Map<VoterRequest.Barrier, Consent> consents = Map.of();

  private static final class Consent {
    final BarrierVotes votes;
    volatile boolean given;
    long askAtNanos;

    Consent(long dueAtNanos) {
      this.votes = new BarrierVotes(dueAtNanos);
      this.askAtNanos = dueAtNanos;
    }
  }

  ExpiryBarrier(ExtensionVoter voter, WaitingFailovers waiting) {
    this.voter = voter;
    this.waiting = waiting;
  }

  List<Command> pass(List<Command> due, AssumedDeadlines deadlines, Runnable retry) {
    long now = voter.ticker().nanos();
    Map<VoterRequest.Barrier, Consent> needed = new LinkedHashMap<>();
    List<Command> passed = new ArrayList<>();
    Map<WaitingFailovers.Holder, BarrierVotes> overdue = new LinkedHashMap<>();
    for (Command command : due) {
      boolean passes = true;
      for (VoterRequest.Barrier barrier : deadlines.barriersOf(command)) {
        Consent consent =
            needed.computeIfAbsent(barrier, key -> consents.getOrDefault(key, new Consent(now)));
        if (!consent.given) {
          passes = false;
          if (consent.votes.waitedNanos(now) >= BarrierVotes.PATIENCE_NANOS) {
            deadlines.holderOf(command).ifPresent(each -> overdue.putIfAbsent(each, consent.votes));
          }
        }
      }
      if (passes) {
        passed.add(command);
      }
    }
    consents = needed;
    if (passed.size() < due.size()) {
      ask(needed, now, retry);
    }
    waiting.update(overdue, now);
    return passed;
  }

  private void ask(Map<VoterRequest.Barrier, Consent> needed, long now, Runnable retry) {
    ExtensionVoter.AppliedVoters applied = voter.appliedVoters();
    List<VoterRequest.Barrier> requests = new ArrayList<>();
    needed.forEach((barrier, consent) -> {
      boolean votersSettled = now - applied.sinceNanos() > barrier.quietNanos();
      if (!votersSettled) {
        consent.votes.clear();
      } else if (!consent.given && now - consent.askAtNanos >= 0) {
        consent.askAtNanos = now + RETRY_NANOS;
        consent.votes.onAsked(applied.voters(), now);
        requests.add(barrier);
      }
    });
    MajorityPoll.ask(
        voter,
        applied.voters(),
        requests,
        (barrier, agreed) -> {
          if (agreed) {
            Objects.requireNonNull(needed.get(barrier)).given = true;
            queue(retry);
          }
        },
        (barrier, id, agreed) ->
            Objects.requireNonNull(needed.get(barrier))
                .votes
                .onVote(id, agreed, voter.ticker().nanos()));
  }

  private void queue(Runnable retry) {
    if (!retryQueued.getAndSet(true)) {
      voter
          .port()
          .runOnCore(() -> {
            retryQueued.set(false);
            retry.run();
          });
    }
  }
}
