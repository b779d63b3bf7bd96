package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RenewalResult;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * What a ready leader does by itself: finds what has run out, doubts itself where it should, and
 * proposes the verdicts, each once at a time.
 */
final class LeaderTasks {
  /** Verdicts in flight; more would take the places of what clients ask. */
  private static final int MAX_PENDING = 1_000;

  private final CoreSettings settings;
  private final ExpiryScanner deadlines;
  private final HistoryRetentionScanner oldHistory;
  private final LockHoldTimes rests;
  private final BiConsumer<Command, ResponseHandler<Outcome>> submit;
  private final Runnable transferLeadership;
  private final EventJournal journal;
  private final MassExpiryDetector suspicion;
  private final Set<Command> pending = new HashSet<>();
  private long term;

  LeaderTasks(
      CoreSettings settings,
      ExpiryScanner deadlines,
      HistoryRetentionScanner oldHistory,
      LockHoldTimes rests,
      BiConsumer<Command, ResponseHandler<Outcome>> submit,
      Runnable transferLeadership,
      EventJournal journal) {
    this.settings = settings;
    this.deadlines = deadlines;
    this.oldHistory = oldHistory;
    this.rests = rests;
    this.submit = submit;
    this.transferLeadership = transferLeadership;
    this.journal = journal;
    this.suspicion = new MassExpiryDetector(settings.electionMillisMax());
  }

  /** Leadership begins; {@code handedOn}: the leader before suspected itself. */
  void begin(long newTerm, boolean handedOn) {
    term = newTerm;
    pending.clear();
    suspicion.begin(handedOn);
  }

  /** Leadership ends. */
  void end() {
    pending.clear();
  }

  /** Takes in an applied round. */
  void observe(RoundResult result) {
    for (RenewalResult renewal : result.renewals()) {
      if (!renewal.gone()) {
        suspicion.renewed(renewal.session());
      }
    }
    for (HistoryEvent event : result.events()) {
      if (event.type() == HistoryEvent.Type.SESSION_ENDED) {
        suspicion.ended(event.session(), event.cause() == Cause.SESSION_EXPIRED);
      }
    }
  }

  /** Proposes what is due. */
  void run(ClusterState state, long nowNanos, long leaseNanos, long readyNanos) {
    List<Command> due = deadlines.due(state, leaseNanos, readyNanos);
    due.addAll(oldHistory.due(state, leaseNanos));
    // Half, so that expiries always find room.
    due.addAll(rests.due(leaseNanos, MAX_PENDING / 2));
    if (due.isEmpty()) {
      return;
    }
    boolean expire =
        due.stream().noneMatch(LeaderTasks::isExpiry)
            || mayExpire(state, nowNanos, leaseNanos, readyNanos);
    for (Command command : due) {
      if (pending.size() >= MAX_PENDING) {
        return;
      }
      if ((expire || !isExpiry(command)) && pending.add(timeless(command))) {
        submit.accept(command, new VerdictReply(command));
      }
    }
  }

  /**
   * ⚠ Rule 10: all who have fallen silent count, not only those whose time is up, or half of them
   * would be expired one by one before the leader doubts itself.
   */
  private boolean mayExpire(ClusterState state, long nowNanos, long leaseNanos, long readyNanos) {
    Set<Long> silent = deadlines.silent(state, leaseNanos);
    long ttlNanos = state.cluster().defaultTtlMillis() * 1_000_000;
    return switch (suspicion.judge(silent, nowNanos, ttlNanos, leaseNanos - readyNanos)) {
      case EXPIRE -> true;
      case WAIT -> false;
      case SUSPECT -> {
        suspect();
        yield false;
      }
    };
  }

  private void suspect() {
    journal.said(
        "suspects itself: lost " + suspicion.lost() + " of " + suspicion.renewed() + " sessions");
    Command command =
        new LeaderCommand.SuspectSelf(
            settings.coordinatorId(), term, suspicion.lost(), suspicion.renewed());
    submit.accept(
        command,
        new ResponseHandler<>() {
          @Override
          public void answer(Outcome outcome) {
            transferLeadership.run();
          }

          @Override
          public void refuse(RequestFailure why) {}
        });
  }

  private static boolean isExpiry(Command command) {
    return command instanceof LeaderCommand.Expire
        || command instanceof LeaderCommand.ExpireSession
        || command instanceof LeaderCommand.Disconnected;
  }

  /** A verdict that is found again is the same one, though more time has passed. */
  private static Command timeless(Command command) {
    if (command instanceof LeaderCommand.Expire expire) {
      return expire.timeless();
    }
    return command instanceof LeaderCommand.Disconnected broken ? broken.timeless() : command;
  }

  /** Lets a verdict be proposed again once its fate is known. */
  private final class VerdictReply implements ResponseHandler<Outcome> {
    private final Command command;

    VerdictReply(Command command) {
      this.command = timeless(command);
    }

    @Override
    public void answer(Outcome outcome) {
      pending.remove(command);
    }

    @Override
    public void refuse(RequestFailure why) {
      pending.remove(command);
    }
  }
}
