package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes what a member reports about itself: its readiness, the reason for it, and its progress. The readiness is the service's own, unless the member has recently failed or resigned.
 */
final class ReportedState {
  private final CandidacyBackoff holdBack = new CandidacyBackoff();
  private Readiness readiness;
  private String detail = "";
  private String failure = "";
  private String misconfiguration = "";
  private boolean drained;
  private Readiness shown;
  private MemberProgress progress = MemberProgress.NONE;
  private MemberProgress told = MemberProgress.NONE;
  private List<GroupCheck> checks = List.of();

  ReportedState(Readiness readiness) {
    this.readiness = readiness;
    this.shown = readiness;
  }

  // ------------------------------------------------------------------ inputs

  /**
   * Sets the service's readiness, and returns whether the reason has changed.
   */
  boolean readiness(Readiness next, String why) {
    boolean news = !why.equals(detail);
    readiness = next;
    detail = why;
    return news;
  }

  void progress(MemberProgress next) {
    progress = next;
  }

  /**
   * Sets the health checks of the group's spec, and returns whether they have changed. The member is not ready until new checks have passed.
   */
  boolean checks(List<GroupCheck> next) {
    if (next.equals(checks)) {
      return false;
    }
    boolean passed = Set.copyOf(checks).containsAll(next);
    checks = next;
    if (!passed && readiness == Readiness.READY) {
      readiness = Readiness.SYNCING;
      detail = "health checks have not passed yet";
    }
    return true;
  }

  /**
   * Changes READY to SYNCING, because the member's data may be outdated.
   */
  void outdated() {
    if (readiness == Readiness.READY) {
      readiness = Readiness.SYNCING;
      detail = "";
    }
  }

  /**
   * Records a failure, after which the member's candidacy backs off exponentially.
   * @param activeFor how long the member had been active
   */
  void failed(String what, long now, long activeFor) {
    failure = what;
    holdBack.failed(now, activeFor);
  }

  /**
   * Sets the configuration error that prevents the member from holding a lease. An empty string clears it.
   */
  void misconfigured(String text) {
    misconfiguration = text;
  }

  void failedToStop(String what) {
    failure = what;
  }

  void started() {
    failure = "";
  }

  void resigned(long now) {
    holdBack.resigned(now);
  }

  void joined() {
    told = MemberProgress.NONE;
  }

  /**
   * Records whether an operator has drained the member.
   */
  void drained(boolean now) {
    drained = now;
  }

  /**
   * Marks the progress as unsent, because a new stream has been opened.
   */
  void newStream() {
    told = MemberProgress.NONE;
  }

  /**
   * Computes the readiness to report, and returns whether it has changed. A member that failed to start one slot is not a candidate for a while, but keeps its other slots.
   */
  boolean show(long now, boolean closing, boolean holds) {
    Readiness next = holdBack.apply(readiness, now);
    if (readiness == Readiness.READY && (closing || (next == Readiness.UNHEALTHY && holds))) {
      next = Readiness.SYNCING;
    }
    if (!misconfiguration.isEmpty()) {
      next = Readiness.UNHEALTHY;
    }
    boolean news = next != shown;
    shown = next;
    return news;
  }

  /**
   * Returns the progress for the next keepalive, unless it was already sent.
   */
  Optional<MemberProgress> takeProgress() {
    if (progress.equals(told)) {
      return Optional.empty();
    }
    told = progress;
    return Optional.of(progress);
  }

  // ------------------------------------------------------------------ queries

  Readiness shown() {
    return shown;
  }

  /**
   * Returns the reason for the reported readiness. If the service gave none, returns the member's last failure.
   */
  String why() {
    if (!misconfiguration.isEmpty()) {
      return misconfiguration;
    }
    return shown == readiness && !detail.isEmpty() ? detail : failure;
  }

  /**
   * Returns whether there is more to report than the readiness that was sent with the join.
   */
  boolean exceeds(Readiness joined) {
    return joined != shown || !detail.isEmpty() || !checks.isEmpty();
  }

  ReadinessBlocker obstacle() {
    if (shown != Readiness.READY) {
      return new ReadinessBlocker(why(), shown == Readiness.UNHEALTHY);
    }
    if (!failure.isEmpty()) {
      return new ReadinessBlocker(failure, true);
    }
    return drained ? new ReadinessBlocker("drained", false) : ReadinessBlocker.NONE;
  }

  long nextWake(long now) {
    return holdBack.nextWake(now);
  }
}
