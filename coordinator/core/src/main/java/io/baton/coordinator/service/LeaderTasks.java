package io.baton.coordinator.service;

import io.baton.coordinator.service.expiry.ExpiryScanner;
import io.baton.coordinator.service.expiry.HistoryRetentionScanner;
import io.baton.coordinator.service.expiry.LockHoldTimes;
import io.baton.coordinator.service.expiry.MassExpiryDetector;
import io.baton.coordinator.service.expiry.TokenExpiryScanner;
import io.baton.coordinator.service.port.EventJournal;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RenewalResult;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lifetime.SweepTimer;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/**
 * Runs the tasks that a ready leader performs on its own. It proposes a command for each deadline
 * that has passed, with at most one copy of each command in flight. If most sessions fall silent at
 * once, it tries to transfer leadership before the first of them is due to expire.
 *
 * <p>The search for due commands visits every silent session. It therefore runs at ticks, and after
 * a round only if it found some before.
 */
final class LeaderTasks {
  /** The maximum number of these commands in flight. More would crowd out client requests. */
  private static final int MAX_PENDING = 1_000;

  private final CoreSettings settings;
  private final ExpiryScanner expiryScanner;
  private final HistoryRetentionScanner retentionScanner;
  private final LockHoldTimes lockHoldTimes;
  private final BiConsumer<Command, ResponseHandler<Outcome>> submit;
  private final Runnable transferLeadership;
  private final EventJournal journal;
  private final MassExpiryDetector massExpiryDetector;
  private final TokenExpiryScanner tokenScanner = new TokenExpiryScanner();
  private final SweepTimer sweepTimer = new SweepTimer();
  private final Set<Command> pending = new HashSet<>();
  private long term;
  private boolean foundWork;

  LeaderTasks(
      CoreSettings settings,
      ExpiryScanner expiryScanner,
      HistoryRetentionScanner retentionScanner,
      LockHoldTimes lockHoldTimes,
      BiConsumer<Command, ResponseHandler<Outcome>> submit,
      Runnable transferLeadership,
      EventJournal journal) {
    this.settings = settings;
    this.expiryScanner = expiryScanner;
    this.retentionScanner = retentionScanner;
    this.lockHoldTimes = lockHoldTimes;
    this.submit = submit;
    this.transferLeadership = transferLeadership;
    this.journal = journal;
    this.massExpiryDetector = new MassExpiryDetector(settings.electionMillisMax());
  }

  /**
   * Resets the tasks for a new term as leader.
   *
   * @param afterMassExpiryTransfer whether the previous leader transferred leadership because it
   *     lost most of its sessions
   */
  void begin(long newTerm, boolean afterMassExpiryTransfer) {
    term = newTerm;
    pending.clear();
    massExpiryDetector.begin(afterMassExpiryTransfer);
  }

  /** Discards the pending commands when leadership ends. */
  void end() {
    pending.clear();
  }

  /** Updates the mass expiry detector with an applied round. */
  void observe(RoundResult result, LongPredicate needsDirectConnection) {
    for (RenewalResult renewal : result.renewals()) {
      if (!renewal.isSessionGone() && needsDirectConnection.test(renewal.session())) {
        massExpiryDetector.renewed(renewal.session());
      }
    }
    for (HistoryEvent event : result.allEvents()) {
      if (event.type() == HistoryEvent.Type.SESSION_ENDED) {
        massExpiryDetector.ended(event.session(), event.cause() == ChangeCause.SESSION_EXPIRED);
      }
    }
  }

  /**
   * Returns whether the last run found a command, so that the next round may lead to more.
   * Otherwise only time can make one due, and a round need not pay for a run.
   */
  boolean hasFoundWork() {
    return foundWork;
  }

  /** Proposes the commands that are due, and that pass the barrier. */
  void run(
      ClusterState state,
      long nowNanos,
      long leaseNanos,
      long readyNanos,
      long wallMillis,
      UnaryOperator<List<Command>> barrier) {
    List<Command> due = expiryScanner.due(state, leaseNanos, readyNanos);
    due.addAll(retentionScanner.due(state, leaseNanos));
    due.addAll(sweepTimer.due(state, leaseNanos));
    // Use only a part of the limit, so that there is always room for expiry commands.
    due.addAll(lockHoldTimes.due(leaseNanos, MAX_PENDING / 2));
    due.addAll(expiryScanner.expiredRevokedClaims(state, leaseNanos, MAX_PENDING / 10));
    due.addAll(tokenScanner.due(state.access(), wallMillis, MAX_PENDING / 10));
    for (JobState job : state.jobs().pastDeadline(wallMillis, MAX_PENDING / 10)) {
      due.add(new JobCommand.MissJob(job.group(), job.name(), job.schedule().nextDueMillis()));
    }
    for (JobState job : state.jobs().toReview(wallMillis, MAX_PENDING / 10)) {
      due.add(new JobCommand.ReviewJob(job.group(), job.name()));
    }
    foundWork = !due.isEmpty();
    boolean expire = mayExpire(state, nowNanos, leaseNanos, readyNanos);
    due.removeIf(command -> !expire && isExpiry(command));
    for (Command command : barrier.apply(due)) {
      if (pending.size() >= MAX_PENDING) {
        return;
      }
      if (pending.add(withoutElapsedTime(command))) {
        submit.accept(command, new PendingCommandHandler(command));
      }
    }
  }

  /**
   * Returns whether sessions may be expired now, or the leader should suspect a fault of its own
   * first (protocol rule 10). The check counts the sessions that have stopped renewing, long before
   * they are due. The transfer and the next leader's grace period thus fit into the TTL.
   */
  private boolean mayExpire(ClusterState state, long nowNanos, long leaseNanos, long readyNanos) {
    Set<Long> atRisk = expiryScanner.atRiskSessions(state, leaseNanos, massExpiryDetector::counts);
    long ttlNanos = state.cluster().defaultTtlMillis() * 1_000_000;
    return switch (massExpiryDetector.evaluate(
        atRisk, nowNanos, ttlNanos, leaseNanos - readyNanos)) {
      case EXPIRE -> true;
      case WAIT -> false;
      case SUSPECT -> {
        suspectSelf();
        yield false;
      }
    };
  }

  private void suspectSelf() {
    journal.logMessage(
        "Lost contact with "
            + massExpiryDetector.lost()
            + " of "
            + massExpiryDetector.renewed()
            + " sessions at once; transferring leadership before expiring them, in case this"
            + " coordinator is at fault");
    Command command =
        new LeaderCommand.SuspectSelf(
            settings.coordinatorId(),
            term,
            massExpiryDetector.lost(),
            massExpiryDetector.renewed());
    submit.accept(
        command,
        new ResponseHandler<>() {
          @Override
          public void onResponse(Outcome outcome) {
            transferLeadership.run();
          }

          @Override
          public void onFailure(RequestFailure why) {}
        });
  }

  private static boolean isExpiry(Command command) {
    return command instanceof LeaderCommand.Expire
        || command instanceof LeaderCommand.ExpireSession;
  }

  /**
   * Removes the elapsed time from a command, so that the same deadline yields an equal command in a
   * later scan.
   */
  private static Command withoutElapsedTime(Command command) {
    return command instanceof LeaderCommand.Expire expire ? expire.withoutSilentMillis() : command;
  }

  /** Allows a command to be proposed again once it has completed or failed. */
  private final class PendingCommandHandler implements ResponseHandler<Outcome> {
    private final Command command;

    PendingCommandHandler(Command command) {
      this.command = withoutElapsedTime(command);
    }

    @Override
    public void onResponse(Outcome outcome) {
      pending.remove(command);
    }

    @Override
    public void onFailure(RequestFailure why) {
      pending.remove(command);
    }
  }
}
