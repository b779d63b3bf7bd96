package io.baton.operator.internal;

import io.baton.operator.ForcedStop;
import io.baton.operator.Switchover;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one switchover through its history events, and formats a progress line for each. Tracking starts when the switchover is planned or, if it needs no waiting, when the holder is asked to step down. It ends when the first new lease has started. Times come from the coordinators' wall clock, and are for display only. This class does no I/O and is not thread-safe.
 */
public final class HandoverTracker {
  /**
   * The phase of the switchover.
   */
  public enum State {
    /**
     * The switchover is accepted, and begins when a suitable member is a candidate.
     */
    WAITING,
    /** The holder is finishing its work, and its lease is still valid. */
    RELEASING,
    /**
     * The old lease is revoked or has ended, and no new lease has started yet.
     */
    RUNNING,
    /**
     * A new lease has started.
     */
    DONE,
    /**
     * The switchover never began; {@link #why} returns the reason.
     */
    NOT_BEGUN,
    /**
     * The release request was withdrawn; {@link #why} returns who or what withdrew it.
     */
    ABORTED,
    /**
     * The group is being deleted, so no member will become active.
     */
    GROUP_DELETED
  }

  private final SwitchoverRequest order;
  private final long oldEpoch;
  private long plannedAt;
  private long begunAt;
  private long endedAt;
  private long grantedAt;
  private long startedAt;
  private String holder = "";
  private long epoch;
  private String why = "";
  private Optional<ForcedStop> forcedStop = Optional.empty();
  private @Nullable Event revocation;
  private State state = State.RUNNING;

  /**
   * Creates a tracker that has not seen any event yet.
   * @param order the switchover request
   * @param oldEpoch the epoch of the lease that is being handed over
   */
  public HandoverTracker(SwitchoverRequest order, long oldEpoch) {
    this.order = order;
    this.oldEpoch = oldEpoch;
  }

  /**
   * Returns the current phase.
   */
  public State state() {
    return state;
  }

  /**
   * Returns whether the switchover is still in progress.
   */
  public boolean isOpen() {
    return state == State.WAITING || state == State.RELEASING || state == State.RUNNING;
  }

  /**
   * Returns the former holder's forced stop, or empty if it stopped cleanly or has not stopped yet.
   */
  Optional<ForcedStop> forcedStop() {
    return forcedStop;
  }

  /**
   * Returns the new active member, or an empty string if the switchover is not done.
   */
  public String active() {
    return state == State.DONE ? holder : "";
  }

  /**
   * Returns why the handover did not begin or was aborted, or an empty string in any other state.
   */
  public String why() {
    return why;
  }

  /**
   * Applies the next event. Returns a progress line, or null if the event has nothing to report about this handover.
   */
  public @Nullable String on(Event event) {
    if (!event.getGroup().equals(order.getGroup()) || !isOpen()) {
      return null;
    }
    if (event.getType().equals("GROUP_DELETED")) {
      state = State.GROUP_DELETED;
      return line(event, "the group is being deleted");
    }
    if (state == State.WAITING && isLossOfTarget(event)) {
      return notBegun(event, gone(event));
    }
    if (event.getSlot() != order.getSlot()) {
      return null;
    }
    if (event.getType().equals("SWITCHOVER_DROPPED")) {
      return state == State.WAITING ? notBegun(event, dropped(event)) : null;
    }
    return event.getEpoch() < oldEpoch ? null : onLease(event);
  }

  private @Nullable String onLease(Event event) {
    return switch (event.getType()) {
      case "SWITCHOVER_PLANNED" -> planned(event);
      case "LEASE_RELEASE_REQUESTED" -> event.getEpoch() == oldEpoch ? requested(event) : null;
      case "LEASE_RELEASE_ABORTED" -> event.getEpoch() == oldEpoch ? aborted(event) : null;
      case "LEASE_REVOKED" -> revoked(event);
      case "LEASE_ENDED" -> ended(event);
      case "LEASE_GRANTED" -> granted(event);
      case "LEASE_STARTED" -> started(event);
      default -> null;
    };
  }

  // ------------------------------------------------------------------ before the handover

  private @Nullable String planned(Event event) {
    if (event.getEpoch() != oldEpoch) {
      return null;
    }
    if (state == State.WAITING) {
      return notBegun(event, "it was replaced by another switchover" + to(event) + by(event));
    }
    state = State.WAITING;
    plannedAt = event.getAtMillis();
    String whom = order.getTo().isEmpty() ? "any member" : order.getTo();
    return line(event, "waiting up to " + patience() + " for " + whom + " to become a candidate");
  }

  /**
   * Returns whether the target member has left. A new incarnation that replaces the member does not count.
   */
  private boolean isLossOfTarget(Event event) {
    return event.getType().equals("MEMBER_GONE")
        && event.getMember().equals(order.getTo())
        && event.getCause() != Cause.CAUSE_SUPERSEDED
        && event.getCause() != Cause.CAUSE_PROVEN_DEAD;
  }

  /**
   * Describes the loss of the target. The cluster keeps the switchover, so it still begins if the member returns in time.
   */
  private String gone(Event event) {
    return order.getTo() + " is gone (" + EnumNames.of(event.getCause()) + "); the handover may still begin if it returns within " + patience() + " of the request";
  }

  private String dropped(Event event) {
    if (event.getCause() == Cause.CAUSE_REQUESTED) {
      return "it was aborted " + StopEvents.abortedBy(event);
    }
    return event.getCause() == Cause.CAUSE_DEADLINE_PASSED
        ? (order.getTo().isEmpty() ? "no member became a" : order.getTo() + " did not become a") + " candidate within " + patience() + ", so the switchover was dropped"
        : "the switchover was dropped: " + EnumNames.of(event.getCause());
  }

  private boolean isOfThisOrder(Event event) {
    String target = event.getDetailsOrDefault("target", "");
    return event.getCause() == Cause.CAUSE_SWITCHOVER
        && (order.getTo().isEmpty() || target.equals(order.getTo()));
  }

  private String notBegun(Event event, String instead) {
    state = State.NOT_BEGUN;
    why = instead;
    return line(event, order.getGroup(), instead);
  }

  private String patience() {
    return TimeFormats.setting(order.getWaitMillis());
  }

  private static String to(Event event) {
    String target = event.getDetailsOrDefault("target", "");
    return target.isEmpty() ? "" : ", to " + target;
  }

  private static String by(Event event) {
    return event.getActor().getName().isEmpty() ? "" : ", by " + event.getActor().getName();
  }

  // ------------------------------------------------------------------ during the handover

  private @Nullable String revoked(Event event) {
    if (event.getEpoch() != oldEpoch) {
      return line(event, "did not become active: " + EnumNames.of(event.getCause()));
    }
    revocation = event;
    String trigger = StopEvents.trigger(event);
    if (state == State.WAITING || (state == State.RUNNING && trigger.isEmpty())) {
      return begin(event, State.RUNNING, "told to step down");
    }
    state = State.RUNNING;
    begunAt = begunAt == 0 ? event.getAtMillis() : begunAt;
    return switch (trigger) {
      // The holder has stopped, and LEASE_ENDED follows in the same round.
      case "STOPPED" -> null;
      case "DEADLINE_PASSED" -> line(event, "demote-deadline passed, forcing the stop");
      case "REQUESTED" -> line(event, "forcing the stop" + by(event));
      default ->
          line(
              event,
              "lease revoked: " + (trigger.isEmpty() ? EnumNames.of(event.getCause()) : trigger));
    };
  }

  private @Nullable String requested(Event event) {
    return state == State.RELEASING
        ? null
        : begin(event, State.RELEASING, "asked to finish and step down");
  }

  /**
   * Handles an abort. While this switchover is waiting for a candidate, an abort belongs to an earlier handover and is ignored.
   */
  private @Nullable String aborted(Event event) {
    if (state == State.WAITING) {
      return null;
    }
    state = State.ABORTED;
    why = StopEvents.abortedBy(event);
    return line(event, "handover aborted");
  }

  private String begin(Event event, State next, String what) {
    boolean waited = state == State.WAITING;
    if (waited && !isOfThisOrder(event)) {
      return notBegun(
          event,
          event.getMember() + " was told to step down in the meantime: " + EnumNames.of(event.getCause()) + to(event));
    }
    state = next;
    begunAt = event.getAtMillis();
    return waited ? line(event, what, begunAt - plannedAt) : line(event, what);
  }

  private String ended(Event event) {
    if (state == State.WAITING) {
      return notBegun(
          event, event.getMember() + "'s lease ended in the meantime: " + EnumNames.of(event.getCause()));
    }
    boolean first = event.getEpoch() == oldEpoch;
    if (first) {
      state = State.RUNNING;
      endedAt = event.getAtMillis();
      begunAt = begunAt == 0 ? endedAt : begunAt;
      forcedStop = StopEvents.forcedStop(event, revocation);
    }
    return line(event, ending(event), event.getAtMillis() - (first ? begunAt : grantedAt));
  }

  private static String ending(Event ended) {
    if (ended.getCause() != Cause.CAUSE_STOPPED && !StopEvents.isClean(ended)) {
      return "lease ended without a stop report: " + EnumNames.of(ended.getCause());
    }
    return StopEvents.isForced(ended)
        ? "stopped by force, lease released"
        : "reported PASSIVE, lease released";
  }

  private String granted(Event event) {
    grantedAt = event.getAtMillis();
    holder = event.getMember();
    epoch = event.getEpoch();
    return line(event, "granted epoch " + event.getEpoch());
  }

  private @Nullable String started(Event event) {
    if (event.getEpoch() == oldEpoch) {
      return null;
    }
    startedAt = event.getAtMillis();
    holder = event.getMember();
    state = State.DONE;
    return line(event, "reported ACTIVE", startedAt - grantedAt);
  }

  /**
   * Returns the epoch of the new lease, or 0 if none has been granted yet.
   */
  public long epoch() {
    return epoch;
  }

  /**
   * Returns the time from the request to step down until the new lease started.
   */
  public long tookMillis() {
    return startedAt - begunAt;
  }

  /**
   * Returns the time during the handover in which no member was active.
   */
  public long freeMillis() {
    return startedAt - endedAt;
  }

  // ------------------------------------------------------------------ formatting

  /**
   * Returns the summary line of a completed switchover.
   */
  public static String summary(SwitchoverRequest order, Switchover.Result result) {
    return result.forcedStop().map(stop -> "Forced: " + stop.member() + " did not stop cleanly (" + stop.reason() + "). Handed over in ").orElse("Done in ") + TimeFormats.span(result.took().toMillis()) + ". " + (order.getSlot() == 0 ? "Time" : "Time that slot " + order.getSlot() + " was") + " without an active member: " + TimeFormats.span(result.withoutActive().toMillis()) + ".";
  }

  /**
   * Returns the name of the group that is handed over, with the slot unless it is slot 0.
   */
  public static String where(SwitchoverRequest order) {
    return (order.getSlot() == 0 ? "" : "slot " + order.getSlot() + " of ") + order.getGroup();
  }

  /**
   * Returns the command line that watches this handover.
   */
  public static String watch(SwitchoverRequest order, SwitchoverResponse begun) {
    return "baton watch " + order.getGroup() + " --from-revision " + begun.getRevision();
  }

  /**
   * Returns the command line that addresses this handover, to which {@code --force} or {@code --abort} can be appended.
   */
  public static String command(SwitchoverRequest order, SwitchoverResponse begun) {
    return "baton switchover "
        + order.getGroup()
        + (order.getSlot() == 0 ? "" : " --slot " + order.getSlot())
        + " --from "
        + begun.getFrom();
  }

  private String line(Event event, String what) {
    return line(event, event.getMember().isEmpty() ? event.getGroup() : event.getMember(), what);
  }

  private String line(Event event, String who, String what) {
    return line(event.getAtMillis(), who, what);
  }

  /** Formats a line of progress. */
  String line(long atMillis, String who, String what) {
    String where = order.getSlot() == 0 ? "" : "slot " + order.getSlot() + ": ";
    String line =
        String.format(
            Locale.ROOT, "%s  %-12s  %s%s", TimeFormats.clock(atMillis), who, where, what);
    return EnumNames.printable(line);
  }

  private String line(Event event, String what, long tookMillis) {
    return String.format(
        Locale.ROOT, "%-64s (%s)", line(event, what), TimeFormats.span(tookMillis));
  }
}
