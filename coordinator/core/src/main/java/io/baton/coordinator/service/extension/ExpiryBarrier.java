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
  private final AtomicBoolean retryQueued = new AtomicBoolean();

  /** The barriers of the commands that were due at the last call. */
  private Map<VoterRequest.Barrier, Consent> consents = Map.of();

  private static final class Consent {
    volatile boolean given;
    long askAtNanos;

    Consent(long askAtNanos) {
      this.askAtNanos = askAtNanos;
    }
  }

  ExpiryBarrier(ExtensionVoter voter) {
    this.voter = voter;
  }

  List<Command> pass(List<Command> due, AssumedDeadlines deadlines, Runnable retry) {
    long now = voter.ticker().nanos();
    Map<VoterRequest.Barrier, Consent> needed = new LinkedHashMap<>();
    List<Command> passed = new ArrayList<>();
    for (Command command : due) {
      boolean passes = true;
      for (VoterRequest.Barrier barrier : deadlines.barriersOf(command)) {
        passes &=
            needed.computeIfAbsent(barrier, key -> consents.getOrDefault(key, new Consent(now)))
                .given;
      }
      if (passes) {
        passed.add(command);
      }
    }
    consents = needed;
    if (passed.size() < due.size()) {
      ask(needed, now, retry);
    }
    return passed;
  }

  private void ask(Map<VoterRequest.Barrier, Consent> needed, long now, Runnable retry) {
    ExtensionVoter.AppliedVoters applied = voter.appliedVoters();
    List<VoterRequest.Barrier> requests = new ArrayList<>();
    needed.forEach(
        (barrier, consent) -> {
          boolean votersSettled = now - applied.sinceNanos() > barrier.quietNanos();
          if (!consent.given && votersSettled && now - consent.askAtNanos >= 0) {
            consent.askAtNanos = now + RETRY_NANOS;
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
        });
  }

  private void queue(Runnable retry) {
    if (!retryQueued.getAndSet(true)) {
      voter
          .port()
          .runOnCore(
              () -> {
                retryQueued.set(false);
                retry.run();
              });
    }
  }
}
