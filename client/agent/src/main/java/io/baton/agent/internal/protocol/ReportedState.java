package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.backoff.CandidacyBackoff;
import io.baton.agent.internal.protocol.extension.ReportDelivery;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.takeover.ReadinessBlocker;
import io.baton.agent.internal.protocol.takeover.ReportedObstacle;
import io.baton.files.internal.WorkVerdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes what a member reports about itself: its readiness, the reason for it, and its progress.
 * The readiness is the service's own, unless the member has recently failed or resigned.
 */
final class ReportedState {
  private final CandidacyBackoff backoff = new CandidacyBackoff();
  private final ReportDelivery readinessDelivery = new ReportDelivery();
  private Readiness readiness;
  private String detail = "";
  private String failure = "";
  private String misconfiguration = "";
  private boolean drained;
  private OverdueStops.Evidence unfinishedStop = OverdueStops.Evidence.NONE;
  private ReportedObstacle obstacle = ReportedObstacle.NONE;
  private Readiness reportedReadiness;
  private MemberProgress progress = MemberProgress.NONE;
  private MemberProgress sentProgress = MemberProgress.NONE;
  private List<CheckDefinition> checks = List.of();

  ReportedState(Readiness readiness) {
    this.readiness = readiness;
    this.reportedReadiness = readiness;
  }

  // ------------------------------------------------------------------ inputs

  /** Sets the service's readiness, and returns whether the reason has changed. */
  boolean readiness(Readiness next, String newDetail) {
    boolean changed = !newDetail.equals(detail);
    readiness = next;
    detail = newDetail;
    return changed;
  }

  /** Sets the obstacle, and returns whether it has changed. */
  boolean setObstacle(ReportedObstacle next) {
    boolean changed = !next.equals(obstacle);
    obstacle = next;
    return changed;
  }

  /** Sets the evidence of an overdue stop, and returns whether it has changed. */
  boolean setUnfinishedStop(OverdueStops.Evidence next) {
    boolean changed = !next.equals(unfinishedStop);
    unfinishedStop = next;
    return changed;
  }

  void progress(MemberProgress next) {
    progress = next;
  }

  /**
   * Sets the health checks of the group's spec, and returns whether they have changed. The member
   * is not ready until new checks have passed.
   */
  boolean checks(List<CheckDefinition> next) {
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

  /** Changes READY to SYNCING, because the member's data may be outdated. */
  void markOutdated() {
    if (readiness == Readiness.READY) {
      readiness = Readiness.SYNCING;
      detail = "";
    }
  }

  /**
   * Records a failure, after which the member's candidacy backs off exponentially.
   *
   * @param activeFor how long the member had been active
   */
  void recordFailure(String description, long now, long activeFor) {
    failure = description;
    backoff.recordFailure(now, activeFor);
  }

  /**
   * Sets the configuration error that prevents the member from holding a lease. An empty string
   * clears it.
   */
  void setMisconfiguration(String text) {
    misconfiguration = text;
  }

  void recordStopFailure(String description) {
    failure = description;
  }

  void clearFailure() {
    failure = "";
  }

  void recordResignation(long now) {
    backoff.recordResignation(now);
  }

  void onJoined() {
    sentProgress = MemberProgress.NONE;
  }

  boolean isDrained() {
    return drained;
  }

  /** Records whether an operator has drained the member. */
  void drained(boolean value) {
    drained = value;
  }

  /** Marks the progress as unsent, because a new stream has been opened. */
  void onNewStream() {
    readinessDelivery.onNewStream();
    sentProgress = MemberProgress.NONE;
  }

  /**
   * Computes the readiness to report, and returns whether it has changed. A member that failed to
   * start one slot is not a candidate for a while, but keeps its other slots. So does one whose
   * listener is blocked in the stop of a slot.
   */
  boolean updateReadiness(long now, boolean closing, boolean holdsLease) {
    Readiness next = backoff.apply(readiness, now);
    boolean cannotStart = closing || unfinishedStop.blocksListener();
    if (readiness == Readiness.READY
        && (cannotStart || (next == Readiness.UNHEALTHY && holdsLease))) {
      next = Readiness.SYNCING;
    }
    if (!misconfiguration.isEmpty()) {
      next = Readiness.UNHEALTHY;
    }
    boolean changed = next != reportedReadiness;
    reportedReadiness = next;
    if (changed) {
      readinessDelivery.onChanged();
    }
    return changed;
  }

  /** Returns the progress for the next keepalive, unless it was already sent. */
  Optional<MemberProgress> takeProgress(@Nullable ReplicaUpdate replica) {
    MemberProgress next =
        replica == null
            ? progress
            : new MemberProgress(progress.position(), progress.resyncPermille(), replica.report());
    if (next.equals(sentProgress)) {
      return Optional.empty();
    }
    sentProgress = next;
    return Optional.of(next);
  }

  // ------------------------------------------------------------------ queries

  ReportedObstacle obstacle() {
    return obstacle;
  }

  /**
   * A join carries neither an obstacle nor a hang's code. A member that has one is SYNCING until
   * its report, so that it gets no grant in between.
   */
  Readiness readinessForJoin() {
    boolean hangs = reportedReadiness == Readiness.UNHEALTHY && WorkVerdict.isHang(reason());
    return hangs || (obstacle.isPresent() && reportedReadiness == Readiness.READY)
        ? Readiness.SYNCING
        : reportedReadiness;
  }

  ReportDelivery readinessDelivery() {
    return readinessDelivery;
  }

  Readiness reportedReadiness() {
    return reportedReadiness;
  }

  /**
   * Returns the reason for the reported readiness. If the service gave none, returns the member's
   * last failure.
   */
  String reason() {
    if (!misconfiguration.isEmpty()) {
      return misconfiguration;
    }
    boolean hangs = readiness == Readiness.UNHEALTHY && WorkVerdict.isHang(detail);
    if (!unfinishedStop.detail().isEmpty() && !hangs) {
      return unfinishedStop.detail();
    }
    return reportedReadiness == readiness && !detail.isEmpty() ? detail : failure;
  }

  /** Returns whether there is more to report than the readiness that was sent with the join. */
  boolean needsReportAfterJoin(Readiness sentWithJoin) {
    return sentWithJoin != reportedReadiness
        || !detail.isEmpty()
        || !checks.isEmpty()
        || obstacle.isPresent();
  }

  /** Returns why the member would not be given a role, or an empty string. */
  String objection() {
    if (reportedReadiness != Readiness.READY) {
      return reason().isEmpty() ? "the member has withdrawn as a candidate" : reason();
    }
    if (obstacle.isPresent()) {
      return obstacle.kind() + ": " + obstacle.detail();
    }
    return drained ? "drained" : "";
  }

  ReadinessBlocker readinessBlocker() {
    if (reportedReadiness != Readiness.READY) {
      return new ReadinessBlocker(reason(), reportedReadiness == Readiness.UNHEALTHY);
    }
    if (!failure.isEmpty()) {
      return new ReadinessBlocker(failure, true);
    }
    return drained ? new ReadinessBlocker("drained", false) : ReadinessBlocker.NONE;
  }

  long nextWake(long now) {
    return backoff.nextWake(now);
  }
}
