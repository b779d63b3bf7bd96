package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Lease;
import java.math.BigInteger;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * A time in which a slot had no working holder. In a sharded group, the slots that one member loses
 * for one cause share an incident. An all-active group counts as the single slot 0.
 *
 * @param id the revision at which it began, or the next number that the group has not used
 * @param slots the affected slots, as bits
 * @param downSlots those of them that do not work yet
 * @param gap the latest stop of the work
 * @param earlier the stops before it, if the work has stopped several times
 */
public record Incident(
    String group,
    long id,
    BigInteger slots,
    BigInteger downSlots,
    Origin origin,
    Gap gap,
    EarlierGaps earlier,
    Recovery recovery)
    implements Entity {
  /** A handover that takes longer than this is listed among the failures. */
  private static final long MAX_PLANNED_MILLIS = 60_000;

  /**
   * How the incident began.
   *
   * @param detail the first evidence of a failure, or empty
   * @param detectedMillis when the coordinators learned of it
   * @param specRevision the revision of the group's settings at that time
   */
  public record Origin(
      IncidentCause cause,
      String member,
      long epoch,
      String detail,
      long detectedMillis,
      long specRevision) {
    Origin with(IncidentCause nextCause, String nextDetail) {
      return new Origin(nextCause, member, epoch, nextDetail, detectedMillis, specRevision);
    }
  }

  /**
   * The sum of some gaps, and the beginning of the first.
   *
   * @param maxMillis the upper bound of their downtime, or 0 if they have none
   */
  public record EarlierGaps(
      int count, long minMillis, long maxMillis, long lastWorkedMillis, long stoppedMillis) {
    static final EarlierGaps NONE = new EarlierGaps(0, 0, 0, 0, 0);
  }

  /** Returns an incident that has no slot yet. */
  static Incident begin(String group, long id, Origin origin, long lastWorkedMillis) {
    return new Incident(
        group,
        id,
        BigInteger.ZERO,
        BigInteger.ZERO,
        origin,
        Gap.begin(origin.member(), origin.epoch(), lastWorkedMillis),
        EarlierGaps.NONE,
        Recovery.NONE);
  }

  @Override
  public Key key() {
    return new Key(Kind.INCIDENT, group, "", id);
  }

  /** Returns whether this is a handover that has gone as planned so far. */
  public boolean isPlanned(long nowMillis) {
    long endMillis = gap.isOpen() ? nowMillis : gap.resumedMillis();
    return origin.cause() == IncidentCause.HANDOVER
        && earlier.count() + recovery.failedStarts() + recovery.restarts() == 0
        && endMillis - origin.detectedMillis() <= MAX_PLANNED_MILLIS;
  }

  /** Returns when the work was last known to run before its first stop, or 0. */
  public long lastWorkedMillis() {
    return earlier.count() == 0 ? gap.lastWorkedMillis() : earlier.lastWorkedMillis();
  }

  /** Returns when the work was first known to have stopped, or 0. */
  public long stoppedMillis() {
    return earlier.count() == 0 ? gap.stoppedMillis() : earlier.stoppedMillis();
  }

  public long minDowntimeMillis(long nowMillis) {
    return earlier.minMillis() + gap.minMillis(nowMillis);
  }

  /** Returns the upper bound of the downtime, if the beginning of every gap is known. */
  public OptionalLong maxDowntimeMillis(long nowMillis) {
    OptionalLong latest = gap.maxMillis(nowMillis);
    return latest.isEmpty() || (earlier.count() > 0 && earlier.maxMillis() == 0)
        ? OptionalLong.empty()
        : OptionalLong.of(earlier.maxMillis() + latest.getAsLong());
  }

  /** Continues an incident that had ended with another stop of the work. */
  Incident again(Gap next) {
    long end = gap.resumedMillis();
    OptionalLong max = maxDowntimeMillis(end);
    EarlierGaps sum =
        new EarlierGaps(
            earlier.count() + 1,
            minDowntimeMillis(end),
            max.isEmpty() ? 0 : Math.max(1, max.getAsLong()),
            lastWorkedMillis(),
            stoppedMillis());
    return new Incident(group, id, slots, downSlots, origin, next, sum, recovery.givenTo(null));
  }

  /** Splits the latest gap around the time in which a member's work has run. */
  Incident withRunBetween(String member, WorkTimes run) {
    Gap rest = gap.after(member, run);
    return withGap(first -> first.withReportedStart(run)).again(rest).withRecovery(_ -> recovery);
  }

  Incident withSlot(int slot, boolean down) {
    BigInteger next = down ? downSlots.setBit(slot) : downSlots.clearBit(slot);
    return new Incident(group, id, slots.setBit(slot), next, origin, gap, earlier, recovery);
  }

  Incident withCause(IncidentCause cause) {
    return with(origin.with(cause, origin.detail()));
  }

  /** Records evidence of a failure under a lease, as that of the first cause or as a later one. */
  Incident withDetail(Lease lease, String detail) {
    boolean own = lease.member().equals(origin.member());
    if (detail.isEmpty() || (own && detail.equals(origin.detail()))) {
      return this;
    }
    boolean first =
        earlier.count() + recovery.restarts() == 0 && gap.covers(lease.member(), lease.epoch());
    if (first) {
      return origin.detail().isEmpty() ? with(origin.with(origin.cause(), detail)) : this;
    }
    return withRecovery(done -> done.after(new Recovery.Failure(lease.member(), detail)));
  }

  private Incident with(Origin next) {
    return new Incident(group, id, slots, downSlots, next, gap, earlier, recovery);
  }

  Incident withGap(UnaryOperator<Gap> change) {
    return new Incident(group, id, slots, downSlots, origin, change.apply(gap), earlier, recovery);
  }

  Incident withRecovery(UnaryOperator<Recovery> change) {
    return new Incident(group, id, slots, downSlots, origin, gap, earlier, change.apply(recovery));
  }
}
