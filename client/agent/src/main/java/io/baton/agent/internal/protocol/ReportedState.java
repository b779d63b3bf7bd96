package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a member says of itself: whether it can be active, why not, and how far its data are. That
 * is the service's word, unless the member has failed or resigned of late.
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

  // ------------------------------------------------------------------ what happens

  /** The service's word; returns whether its reason is another one. */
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
   * What the group's spec has the member look at; returns whether that is new. It is not ready
   * before new checks have passed.
   */
  boolean checks(List<GroupCheck> next) {
    if (next.equals(checks)) {
      return false;
    }
    boolean passed = Set.copyOf(checks).containsAll(next);
    checks = next;
    if (!passed && readiness == Readiness.READY) {
      readiness = Readiness.SYNCING;
      detail = "its checks have not passed yet";
    }
    return true;
  }

  /** Its data may be out of date. */
  void outdated() {
    if (readiness == Readiness.READY) {
      readiness = Readiness.SYNCING;
      detail = "";
    }
  }

  /**
   * It is held back for a while, for longer each time.
   *
   * @param activeFor how long it had been active
   */
  void failed(String what, long now, long activeFor) {
    failure = what;
    holdBack.failed(now, activeFor);
  }

  /** A setting keeps the member from holding a lease; an empty text clears that. */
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

  /** An operator keeps it from being active, or does so no more. */
  void drained(boolean now) {
    drained = now;
  }

  /** Nothing was said on it yet. */
  void newStream() {
    told = MemberProgress.NONE;
  }

  /**
   * Decides what the cluster is to be told; returns whether that is new. Who failed to start one
   * slot is no candidate for a while, and keeps the others.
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

  /** What a keepalive has to say that was not said yet. */
  Optional<MemberProgress> takeProgress() {
    if (progress.equals(told)) {
      return Optional.empty();
    }
    told = progress;
    return Optional.of(progress);
  }

  // ------------------------------------------------------------------ looks

  Readiness shown() {
    return shown;
  }

  /** Why it is as it is shown; where the service has no word for that, what it failed at last. */
  String why() {
    if (!misconfiguration.isEmpty()) {
      return misconfiguration;
    }
    return shown == readiness && !detail.isEmpty() ? detail : failure;
  }

  /** Whether there is more to say than a join has said. */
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
