package io.baton.coordinator.state.model;

import io.baton.files.internal.MetadataKeys;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.DetailCodes;
import io.baton.files.internal.fitness.Fitness;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A current or former member of a group.
 *
 * @param readinessDetail the reason that the member reported for not being READY, such as the
 *     failed check and its output
 * @param readinessMillis the wall-clock time at which the readiness last changed, for display only
 * @param yieldedRevision the revision at which a lease of this member id last ended, for any cause.
 *     Among equal candidates, the member with the highest value is chosen last.
 * @param startFailed whether the member's most recent attempt to become active failed. The flag is
 *     cleared when the member starts successfully or joins again. Failback skips a member that has
 *     this flag.
 * @param gone how the membership ended, or null for a current member
 * @param handlesReleaseRequests whether the member's agent handles release requests; false below
 *     feature level 3
 * @param obstacle what the member itself reports against its taking over, or null
 * @param failedMoves how many planned moves to this process have failed, or were retries, since it
 *     last passed its probation; 0 except at feature level 6
 * @param reported the member's conditions, or null if it has reported only its readiness
 */
public record Member(
    String group,
    String id,
    long session,
    String incarnation,
    String directory,
    long joinRevision,
    String address,
    Map<String, String> metadata,
    MemberLocation site,
    MemberReadiness readiness,
    String readinessDetail,
    long readinessMillis,
    long yieldedRevision,
    boolean startFailed,
    @Nullable Gone gone,
    boolean handlesReleaseRequests,
    @Nullable Obstacle obstacle,
    int failedMoves,
    @Nullable List<Condition> reported,
    MemberRecord record)
    implements Entity {
  public Member {
    metadata = java.util.Collections.unmodifiableMap(new TreeMap<>(metadata));
    reported = reported == null ? null : List.copyOf(reported);
  }

  /** Records when and why a membership ended. */
  public record Gone(long revision, long atMillis, ChangeCause cause) {}

  @Override
  public Key key() {
    return keyOf(group, id);
  }

  static Key keyOf(String group, String id) {
    return new Key(Kind.MEMBER, group, id, 0);
  }

  /** Returns whether this is a current member, that is, whether its membership has not ended. */
  public boolean isCurrent() {
    return gone == null;
  }

  /**
   * Returns whether the member exists only to run one command, as those of {@code baton once} and
   * {@code baton lock} do. It is never READY, which says nothing about its fitness for a job.
   * Always false for agents before 0.4.0, and for sessions that began below feature level 4.
   */
  public boolean isForOneCommand() {
    return OneCommandIds.contains(session);
  }

  public Member asGone(Gone departure) {
    return copy(
        readiness, readinessDetail, readinessMillis, yieldedRevision, startFailed, departure);
  }

  public Member withReadiness(
      MemberReadiness next, String detail, @Nullable List<Condition> conditions, long atMillis) {
    long since = next == readiness ? readinessMillis : atMillis;
    return copy(next, detail, since, yieldedRevision, startFailed, gone)
        .with(handlesReleaseRequests, obstacle, failedMoves, conditions, record);
  }

  public Member withYieldedRevision(long revision, boolean failed) {
    return copy(readiness, readinessDetail, readinessMillis, revision, failed, gone);
  }

  public Member withStartSucceeded() {
    return copy(readiness, readinessDetail, readinessMillis, yieldedRevision, false, gone);
  }

  public Member enableReleaseRequests() {
    return with(true, obstacle, failedMoves, reported, record);
  }

  public Member withObstacle(@Nullable Obstacle next) {
    return with(handlesReleaseRequests, next, failedMoves, reported, record);
  }

  public Member withFailedMoves(int next) {
    return with(handlesReleaseRequests, obstacle, next, reported, record);
  }

  public Member with(MemberRecord next) {
    return with(handlesReleaseRequests, obstacle, failedMoves, reported, next);
  }

  /** Returns everything that the member reports against itself. */
  public List<Condition> conditions() {
    if (reported != null) {
      return reported;
    }
    List<Condition> all =
        DetailCodes.conditionsOf(
            readiness == MemberReadiness.READY,
            readiness == MemberReadiness.UNHEALTHY,
            readinessDetail);
    if (obstacle != null) {
      all = new ArrayList<>(all);
      all.add(
          wantsRole()
              ? new Condition(Source.STANDBY, Condition.Kind.FAILING, obstacle.detail())
              : new Condition(Source.ROLE_REQUEST, Condition.Kind.STARTING, obstacle.detail()));
    }
    return all;
  }

  /** Returns whether the member reports a condition of this source and kind. */
  public boolean has(Source source, Condition.Kind kind) {
    for (Condition each : conditions()) {
      if (each.is(source, kind)) {
        return true;
      }
    }
    return false;
  }

  public Fitness fitness() {
    return Fitness.of(conditions());
  }

  /** Returns whether the member is unhealthy by evidence that a standby has too. */
  public boolean isUnfit() {
    return conditions().stream()
        .anyMatch(each -> !each.source().needsRole() && Fitness.of(each).isUnhealthy());
  }

  /** Returns how the work of this process has done lately. */
  public TrackRecord trackRecord() {
    return new TrackRecord(Math.max(record.failures(), startFailed ? 1 : 0), false);
  }

  /** Returns whether the member holds a lease whose latest start has not succeeded yet. */
  public boolean isStarting() {
    return has(Source.WORK, Condition.Kind.STARTING);
  }

  /** Returns whether the member's work has crashed, and it waits some seconds for its next try. */
  public boolean isBetweenTries() {
    return has(Source.WORK, Condition.Kind.CRASHED);
  }

  /** Returns whether the member reports that the work under its role is stuck or has stalled. */
  public boolean reportsHang() {
    return readiness == MemberReadiness.UNHEALTHY && fitness() == Fitness.HUNG;
  }

  /** Returns whether the member's program would use the role. */
  public boolean wantsRole() {
    return obstacle == null || obstacle.kind() != Obstacle.Kind.ROLE_NOT_REQUESTED;
  }

  private Member with(
      boolean nextHandlesRequests,
      @Nullable Obstacle nextObstacle,
      int nextFailedMoves,
      @Nullable List<Condition> nextReported,
      MemberRecord nextRecord) {
    return new Member(
        group,
        id,
        session,
        incarnation,
        directory,
        joinRevision,
        address,
        metadata,
        site,
        readiness,
        readinessDetail,
        readinessMillis,
        yieldedRevision,
        startFailed,
        gone,
        nextHandlesRequests,
        nextObstacle,
        nextFailedMoves,
        nextReported,
        nextRecord);
  }

  /** Returns whether the member has held and given up a lease since it joined. */
  public boolean hasYieldedSinceJoin() {
    return yieldedRevision > joinRevision;
  }

  private Member copy(
      MemberReadiness nextReadiness,
      String nextDetail,
      long nextMillis,
      long nextYielded,
      boolean nextFailed,
      @Nullable Gone nextGone) {
    return new Member(
        group,
        id,
        session,
        incarnation,
        directory,
        joinRevision,
        address,
        metadata,
        site,
        nextReadiness,
        nextDetail,
        nextMillis,
        nextYielded,
        nextFailed,
        nextGone,
        handlesReleaseRequests,
        obstacle,
        failedMoves,
        reported,
        record);
  }

  /** Returns whether the member restarts its program by itself, and so must know of a pause. */
  public boolean followsPauses() {
    return metadata.containsKey(MetadataKeys.RESTART_UNHEALTHY);
  }
}
