package io.baton.bridge;

import io.baton.agent.runtime.BackgroundLog;
import io.baton.bridge.OldElection.Candidacy;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A candidacy in an election whose leader holds a record for a fixed term and renews it
 * periodically. The candidacy leads for two thirds of the term, measured from when the request was
 * sent, regardless of when the response arrived.
 */
final class RenewedCandidacy implements Candidacy {
  private static final Logger LOG = LoggerFactory.getLogger(RenewedCandidacy.class);
  private static final int ATTEMPTS_PER_TERM = 6;

  /** The shared record that the leader holds. Only one thread at a time calls it. */
  interface LeaderRecord {
    /** Acquires or renews the record. Returns false if another instance holds it. */
    boolean tryAcquire();

    /** Releases the record if this instance holds it. */
    void release();
  }

  private final LeaderRecord leaderRecord;
  private final long leadNanos;
  private final ScheduledExecutorService renewals =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("baton-old-election").factory());
  private volatile long leaderUntilNanos = System.nanoTime();
  private volatile boolean withdrawn;

  private RenewedCandidacy(LeaderRecord leaderRecord, Duration term) {
    this.leaderRecord = leaderRecord;
    this.leadNanos = term.toNanos() / 3 * 2;
  }

  static Candidacy start(LeaderRecord leaderRecord, Duration term) {
    RenewedCandidacy candidacy = new RenewedCandidacy(leaderRecord, term);
    var _ =
        candidacy.renewals.scheduleWithFixedDelay(
            candidacy::renew, 0, term.toNanos() / ATTEMPTS_PER_TERM, TimeUnit.NANOSECONDS);
    return candidacy;
  }

  private synchronized void renew() {
    long sentNanos = System.nanoTime();
    try {
      leaderUntilNanos =
          !withdrawn && leaderRecord.tryAcquire() ? sentNanos + leadNanos : sentNanos;
    } catch (RuntimeException e) {
      BackgroundLog.submit(() ->
          LOG.warn(
              "failed to acquire or renew leadership in the old election; retrying: {}",
              e.toString()));
    } catch (OutOfMemoryError e) {
      // Throwing would cancel all later renewals.
    }
  }

  @Override
  public boolean leads() {
    return !withdrawn && leaderUntilNanos - System.nanoTime() > 0;
  }

  @Override
  public void withdraw() {
    withdrawn = true;
    renewals.shutdown();
    synchronized (this) {
      leaderRecord.release();
    }
  }
}
