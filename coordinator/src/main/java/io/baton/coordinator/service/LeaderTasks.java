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
 * Runs the tasks that a ready leader performs on its own. It proposes a command for each deadline that has passed, with at most one copy of each command in flight. If most sessions are about to expire at once, it tries to transfer leadership first.
 */
final class LeaderTasks {
  /**
   * The maximum number of these commands in flight. More would crowd out client requests.
   */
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

  /**
   * Resets the tasks for a new term as leader.
   * @param handedOn whether the previous leader transferred leadership because it lost most of its sessions
   */
  void begin(long newTerm, boolean handedOn) {
    term = newTerm;
    pending.clear();
    suspicion.begin(handedOn);
  }

  /**
   * Discards the pending commands when leadership ends.
   */
  void end() {
    pending.clear();
  }

  /**
   * Updates the mass expiry detector with an applied round.
   */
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

  /**
   * Proposes the commands that are due.
   */
  void run(ClusterState state, long nowNanos, long leaseNanos, long readyNanos) {
    List<Command> due = deadlines.due(state, leaseNanos, readyNanos);
    due.addAll(oldHistory.due(state, leaseNanos));
    // Use only half of the limit, so that there is always room for expiry commands.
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
   * Returns whether sessions may be expired now, or the leader should suspect a fault of its own first (protocol rule 10). The check counts all sessions that have stopped renewing, not only those that are due. Otherwise half of them would expire one by one before the mass expiry was detected.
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
        "Lost contact with " + suspicion.lost() + " of " + suspicion.renewed() + " sessions at once; transferring leadership before expiring them, in case this coordinator is at fault");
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

  /**
   * Removes the elapsed time from a command, so that the same deadline yields an equal command in a later scan.
   */
  private static Command timeless(Command command) {
    if (command instanceof LeaderCommand.Expire expire) {
      return expire.timeless();
    }
    return command instanceof LeaderCommand.Disconnected broken ? broken.timeless() : command;
  }

  /**
   * Allows a command to be proposed again once it has completed or failed.
   */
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
