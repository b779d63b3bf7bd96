package io.baton.coordinator.service.expiry;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Detects when so many sessions stop renewing that the leader is more likely at fault than the
 * agents (protocol rule 10). That is the case if, within one TTL, the leader loses at least ten
 * sessions and more than half of those that renewed with it in this term, or all of them and at
 * least two. Two hosts may hold a thousand roles, and a leader that has lost every session has no
 * standby to promote.
 *
 * <p>Only the sessions of agents that cannot use a relay count. The others reach the leader through
 * any follower, so another leader would not help them.
 *
 * <p>The leader then tries to transfer leadership at once, but only once per incident. It does
 * expire the sessions if the transfer has not succeeded within an election timeout, or if it became
 * leader through such a transfer itself.
 */
public final class MassExpiryDetector {
  private static final int MIN_LOST_SESSIONS = 10;

  private final long transferTimeoutNanos;
  private final Set<Long> renewed = new HashSet<>();
  private final LinkedHashMap<Long, Long> lost = new LinkedHashMap<>();
  private boolean inheritedIncident;
  private boolean transferFailed;
  private boolean suspecting;
  private long suspectingSinceNanos;

  /** The action to take on the expiry commands that are due. */
  public enum Advice {
    /** Propose the expiry commands. */
    EXPIRE,
    /** Record that this leader suspects a fault of its own, and then transfer leadership. */
    SUSPECT,
    /** Wait for the leadership transfer to complete. */
    WAIT
  }

  public MassExpiryDetector(long electionMillisMax) {
    transferTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(electionMillisMax);
  }

  /**
   * Resets the detector for a new term.
   *
   * @param afterMassExpiryTransfer whether the previous leader transferred leadership because it
   *     lost most of its sessions
   */
  public void begin(boolean afterMassExpiryTransfer) {
    renewed.clear();
    lost.clear();
    suspecting = false;
    transferFailed = false;
    inheritedIncident = afterMassExpiryTransfer;
  }

  /** Records that a session has renewed with this leader. */
  public void renewed(long session) {
    renewed.add(session);
    lost.remove(session);
  }

  /** Returns whether the loss of a session would count. */
  public boolean counts(long session) {
    return renewed.contains(session);
  }

  /** Records that a session has ended. A session that expired still counts as lost. */
  public void ended(long session, boolean expired) {
    if (!expired) {
      renewed.remove(session);
      lost.remove(session);
    }
  }

  /**
   * Decides what to do about sessions that have stopped renewing.
   *
   * @param atRisk the sessions that have used up half of their time
   * @param ttlNanos the window within which losses belong to one incident
   * @param leaderForNanos the time since this leader became ready; an incident that it inherited
   *     ends within the reconnect grace period plus one TTL
   */
  public Advice evaluate(Set<Long> atRisk, long nowNanos, long ttlNanos, long leaderForNanos) {
    removeOldLosses(nowNanos, ttlNanos);
    if (lost.isEmpty()) {
      resetIncident();
    }
    for (long session : atRisk) {
      if (renewed.contains(session)) {
        lost.putIfAbsent(session, nowNanos);
      }
    }
    if (atRisk.isEmpty() || !isIncident()) {
      suspecting = false;
      return Advice.EXPIRE;
    }
    if (transferFailed || (inheritedIncident && leaderForNanos <= 2 * ttlNanos)) {
      return Advice.EXPIRE;
    }
    return suspect(nowNanos);
  }

  private boolean isIncident() {
    return lost.size() == renewed.size()
        ? lost.size() > 1
        : lost.size() >= MIN_LOST_SESSIONS && lost.size() * 2 > renewed.size();
  }

  private void resetIncident() {
    suspecting = false;
    transferFailed = false;
  }

  private void removeOldLosses(long nowNanos, long ttlNanos) {
    lost.entrySet()
        .removeIf(entry -> {
          boolean old = nowNanos - entry.getValue() > ttlNanos;
          if (old) {
            renewed.remove(entry.getKey());
          }
          return old;
        });
  }

  private Advice suspect(long nowNanos) {
    if (!suspecting) {
      suspecting = true;
      suspectingSinceNanos = nowNanos;
      return Advice.SUSPECT;
    }
    if (nowNanos - suspectingSinceNanos > transferTimeoutNanos) {
      suspecting = false;
      transferFailed = true;
      return Advice.EXPIRE;
    }
    return Advice.WAIT;
  }

  public int lost() {
    return lost.size();
  }

  public int renewed() {
    return renewed.size();
  }
}
