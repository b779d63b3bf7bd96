package io.baton.operator.internal.handover;

import io.baton.health.EventNames;
import io.baton.operator.DiscardedLog;
import io.baton.operator.ForcedStop;
import io.baton.operator.Switchover;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one switchover through its history events, and formats a progress line for each. Tracking
 * starts when the switchover is planned or, if it needs no waiting, when the holder is asked to
 * step down. It ends when the start of a new lease has succeeded. Times come from the coordinators'
 * wall clock, and are for display only. This class does no I/O and is not thread-safe.
 */
public final class HandoverTracker {
  /** The phase of the switchover. */
  public enum State {
    /** The switchover is accepted, and begins when a suitable member is a candidate. */
    WAITING,
    /** The holder is finishing its work, and its lease is still valid. */
    RELEASING,
    /** The old lease is revoked or has ended, and no start has succeeded yet. */
    RUNNING,
    /** A new lease has started, and no confirmation is awaited. */
    DONE,
    /** The switchover never began; {@link #reason} returns the reason. */
    NOT_BEGUN,
    /** The release request was withdrawn; {@link #reason} returns who or what withdrew it. */
    ABORTED,
    /** The holder's interrupted work has not stopped. The handover stays pending. */
    STALLED,
    /** The group is being deleted, so no member will become active. */
    GROUP_DELETED
  }

  private final SwitchoverRequest request;
  private final long oldEpoch;
  private final boolean awaitsConfirmation;
  private final FailedStarts failedStarts = new FailedStarts();
  private long plannedAtMillis;
  private long begunAtMillis;
  private long endedAtMillis;
  private long grantedAtMillis;
  private long startedAtMillis;
  private String holder = "";
  private long epoch;
  private long startedEpoch;
  private String reason = "";
  private Optional<ForcedStop> forcedStop = Optional.empty();
  private @Nullable Event revocation;
  private Event grant = Event.getDefaultInstance();
  private boolean catchUpTimedOut;
  private State state = State.RUNNING;

  /**
   * Creates a tracker that has not seen any event yet.
   *
   * @param request the switchover request
   * @param oldEpoch the epoch of the lease that is being handed over
   */
  public HandoverTracker(SwitchoverRequest request, long oldEpoch, boolean awaitsConfirmation) {
    this.request = request;
    this.oldEpoch = oldEpoch;
    this.awaitsConfirmation = awaitsConfirmation;
  }

  /** Returns the current phase. */
  public State state() {
    return state;
  }

  /** Returns whether the switchover is still in progress. */
  public boolean isInProgress() {
    return state == State.WAITING || state == State.RELEASING || state == State.RUNNING;
  }

  /**
   * Returns the former holder's forced stop, or empty if it stopped cleanly or has not stopped yet.
   */
  Optional<ForcedStop> forcedStop() {
    return forcedStop;
  }

  FailedStarts failedStarts() {
    return failedStarts;
  }

  /** Returns what the promotion under the latest grant discards. */
  Optional<DiscardedLog> discarded() {
    return GrantEvents.discarded(grant);
  }

  /** Returns the rule by which the latest grant passed over a member, if it lists the member. */
  Optional<String> ruleAgainst(String member) {
    return grant.getCandidatesList().stream()
        .filter(candidate -> candidate.getMember().equals(member) && !candidate.getChosen())
        .map(Candidate::getRule)
        .findFirst();
  }

  /** Returns whether the old lease has ended, and no new one has been granted yet. */
  boolean isSlotFree() {
    return state == State.RUNNING && endedAtMillis != 0 && epoch == 0;
  }

  /** Returns whether a new lease has started, but its start is not confirmed yet. */
  boolean isSettling() {
    return state == State.RUNNING && startedEpoch != 0 && startedEpoch == epoch;
  }

  /** Returns whether the wait for the target to reach the holder's final offset has timed out. */
  boolean catchUpTimedOut() {
    return catchUpTimedOut;
  }

  /** Returns the new active member, or an empty string if the switchover is not done. */
  public String active() {
    return state == State.DONE ? holder : "";
  }

  /**
   * Returns why the handover did not begin or was aborted, or an empty string in any other state.
   */
  public String reason() {
    return reason;
  }

  /**
   * Applies the next event. Returns a progress line, or null if the event has nothing to report
   * about this handover.
   */
  public @Nullable String onEvent(Event event) {
    if (!event.getGroup().equals(request.getGroup()) || !isInProgress()) {
      return null;
    }
    if (event.getType().equals(EventNames.GROUP_DELETED)) {
      state = State.GROUP_DELETED;
      return line(event, "the group is being deleted");
    }
    if (state == State.WAITING && isLossOfTarget(event)) {
      return notBegun(event, describeLostTarget(event));
    }
    if (event.getEpoch() == 0 || event.getSlot() == request.getSlot()) {
      failedStarts.onEvent(event);
    }
    if (event.getSlot() != request.getSlot()) {
      return null;
    }
    if (event.getType().equals(EventNames.CATCH_UP_TIMED_OUT)) {
      catchUpTimedOut = true;
      return line(event, request.getGroup(), "catch-up-deadline passed");
    }
    if (event.getType().equals(EventNames.SWITCHOVER_DROPPED)) {
      return state == State.WAITING ? notBegun(event, describeDrop(event)) : null;
    }
    return event.getEpoch() < oldEpoch ? null : onLease(event);
  }

  private @Nullable String onLease(Event event) {
    return switch (event.getType()) {
      case EventNames.SWITCHOVER_PLANNED -> onPlanned(event);
      case EventNames.LEASE_RELEASE_REQUESTED ->
          event.getEpoch() == oldEpoch ? onReleaseRequested(event) : null;
      case EventNames.LEASE_RELEASE_ABORTED ->
          event.getEpoch() == oldEpoch ? onAborted(event) : null;
      case EventNames.LEASE_RELEASE_OVERDUE ->
          state == State.RELEASING
              ? line(event, "demote-deadline passed, interrupting its work")
              : null;
      case EventNames.LEASE_RELEASE_STALLED -> state == State.RELEASING ? onStalled(event) : null;
      case EventNames.LEASE_REVOKED -> onRevoked(event);
      case EventNames.LEASE_ENDED -> ended(event);
      case EventNames.LEASE_GRANTED -> onGranted(event);
      case EventNames.LEASE_STARTED -> onStarted(event);
      case EventNames.LEASE_CONFIRMED -> event.getEpoch() == oldEpoch ? null : onConfirmed(event);
      default -> null;
    };
  }

  // ------------------------------------------------------------------ before the handover

  private @Nullable String onPlanned(Event event) {
    if (event.getEpoch() != oldEpoch) {
      return null;
    }
    if (state == State.WAITING) {
      return notBegun(
          event,
          "it was replaced by another switchover" + targetSuffix(event) + actorSuffix(event));
    }
    state = State.WAITING;
    plannedAtMillis = event.getAtMillis();
    String targetName = request.getTo().isEmpty() ? "any member" : request.getTo();
    return line(
        event,
        "waiting up to " + formatWaitTime() + " for " + targetName + " to become a candidate");
  }

  /**
   * Returns whether the target member has left. A new incarnation that replaces the member does not
   * count.
   */
  private boolean isLossOfTarget(Event event) {
    return event.getType().equals(EventNames.MEMBER_GONE)
        && event.getMember().equals(request.getTo())
        && event.getCause() != Cause.CAUSE_SUPERSEDED
        && event.getCause() != Cause.CAUSE_PROVEN_DEAD;
  }

  /**
   * Describes the loss of the target. The cluster keeps the switchover, so it still begins if the
   * member returns in time.
   */
  private String describeLostTarget(Event event) {
    return request.getTo()
        + " is gone ("
        + EnumNames.of(event.getCause())
        + "); the handover may still begin if it returns within "
        + formatWaitTime()
        + " of the request";
  }

  private String describeDrop(Event event) {
    if (event.getCause() == Cause.CAUSE_REQUESTED) {
      return "it was aborted " + StopEvents.abortedBy(event);
    }
    return event.getCause() == Cause.CAUSE_DEADLINE_PASSED
        ? (request.getTo().isEmpty() ? "no member became a" : request.getTo() + " did not become a")
            + " candidate within "
            + formatWaitTime()
            + ", so the switchover was dropped"
        : "the switchover was dropped: " + EnumNames.of(event.getCause());
  }

  private boolean belongsToThisSwitchover(Event event) {
    String target = event.getDetailsOrDefault("target", "");
    return event.getCause() == Cause.CAUSE_SWITCHOVER
        && (request.getTo().isEmpty() || target.equals(request.getTo()));
  }

  private String notBegun(Event event, String explanation) {
    state = State.NOT_BEGUN;
    reason = explanation;
    return line(event, request.getGroup(), explanation);
  }

  private String formatWaitTime() {
    return TimeFormats.setting(request.getWaitMillis());
  }

  private static String targetSuffix(Event event) {
    String target = event.getDetailsOrDefault("target", "");
    return target.isEmpty() ? "" : ", to " + target;
  }

  private static String actorSuffix(Event event) {
    return event.getActor().getName().isEmpty() ? "" : ", by " + event.getActor().getName();
  }

  // ------------------------------------------------------------------ during the handover

  private @Nullable String onRevoked(Event event) {
    if (event.getEpoch() != oldEpoch) {
      String outcome =
          event.getEpoch() == startedEpoch ? "did not keep running: " : "did not become active: ";
      return line(event, outcome + EnumNames.of(event.getCause()));
    }
    revocation = event;
    String trigger = StopEvents.trigger(event);
    if (state == State.WAITING || (state == State.RUNNING && trigger.isEmpty())) {
      return begin(event, State.RUNNING, "told to step down");
    }
    state = State.RUNNING;
    begunAtMillis = begunAtMillis == 0 ? event.getAtMillis() : begunAtMillis;
    return switch (trigger) {
      // The holder has stopped, and LEASE_ENDED follows in the same round.
      case "STOPPED" -> null;
      case "DEADLINE_PASSED" -> line(event, "demote-deadline passed, forcing the stop");
      case "REQUESTED" -> line(event, "forcing the stop" + actorSuffix(event));
      default ->
          line(
              event,
              "lease revoked: " + (trigger.isEmpty() ? EnumNames.of(event.getCause()) : trigger));
    };
  }

  private @Nullable String onReleaseRequested(Event event) {
    return state == State.RELEASING
        ? null
        : begin(event, State.RELEASING, "asked to finish and step down");
  }

  private String onStalled(Event event) {
    state = State.STALLED;
    return line(event, "has not stopped after a second demote-deadline");
  }

  /**
   * Handles an abort. While this switchover is waiting for a candidate, an abort belongs to an
   * earlier handover and is ignored.
   */
  private @Nullable String onAborted(Event event) {
    if (state == State.WAITING) {
      return null;
    }
    state = State.ABORTED;
    reason = StopEvents.abortedBy(event);
    return line(event, "handover aborted");
  }

  private String begin(Event event, State next, String text) {
    boolean waited = state == State.WAITING;
    if (waited && !belongsToThisSwitchover(event)) {
      return notBegun(
          event,
          event.getMember()
              + " was told to step down in the meantime: "
              + EnumNames.of(event.getCause())
              + targetSuffix(event));
    }
    state = next;
    begunAtMillis = event.getAtMillis();
    return waited ? line(event, text, begunAtMillis - plannedAtMillis) : line(event, text);
  }

  private String ended(Event event) {
    if (state == State.WAITING) {
      return notBegun(
          event,
          event.getMember() + "'s lease ended in the meantime: " + EnumNames.of(event.getCause()));
    }
    boolean first = event.getEpoch() == oldEpoch;
    if (first) {
      state = State.RUNNING;
      endedAtMillis = event.getAtMillis();
      begunAtMillis = begunAtMillis == 0 ? endedAtMillis : begunAtMillis;
      forcedStop = StopEvents.forcedStop(event, revocation);
    }
    return line(
        event, describeEnd(event), event.getAtMillis() - (first ? begunAtMillis : grantedAtMillis));
  }

  private static String describeEnd(Event ended) {
    if (ended.getCause() != Cause.CAUSE_STOPPED && !StopEvents.isClean(ended)) {
      return "lease ended without a stop report: " + EnumNames.of(ended.getCause());
    }
    return StopEvents.isForced(ended)
        ? "stopped by force, lease released"
        : "reported PASSIVE, lease released";
  }

  private String onGranted(Event event) {
    grant = event;
    grantedAtMillis = event.getAtMillis();
    holder = event.getMember();
    epoch = event.getEpoch();
    return line(event, "granted epoch " + event.getEpoch());
  }

  private @Nullable String onStarted(Event event) {
    if (event.getEpoch() == oldEpoch) {
      return null;
    }
    startedAtMillis = event.getAtMillis();
    startedEpoch = event.getEpoch();
    holder = event.getMember();
    if (awaitsConfirmation && !FailedStarts.confirmsStart(event)) {
      return line(
          event, "reported ACTIVE, waiting for its settle time", startedAtMillis - grantedAtMillis);
    }
    state = State.DONE;
    return line(event, "reported ACTIVE", startedAtMillis - grantedAtMillis);
  }

  private String onConfirmed(Event event) {
    state = State.DONE;
    return line(event, "kept running, start confirmed", event.getAtMillis() - startedAtMillis);
  }

  /** Returns the epoch of the new lease, or 0 if none has been granted yet. */
  public long epoch() {
    return epoch;
  }

  /** Returns the time from the request to step down until the new lease started. */
  public long tookMillis() {
    return startedAtMillis - begunAtMillis;
  }

  /** Returns the time during the handover in which no member was active. */
  public long withoutActiveMillis() {
    return startedAtMillis - endedAtMillis;
  }

  // ------------------------------------------------------------------ formatting

  /** Returns the summary line of a completed switchover. */
  public static String summary(SwitchoverRequest request, Switchover.Result result) {
    return result
            .forcedStop()
            .map(stop ->
                "Forced: "
                    + stop.member()
                    + " did not stop cleanly ("
                    + stop.reason()
                    + "). Handed over in ")
            .orElse("Done in ")
        + TimeFormats.span(result.took().toMillis())
        + ". "
        + (request.getSlot() == 0 ? "Time" : "Time that slot " + request.getSlot() + " was")
        + " without an active member: "
        + TimeFormats.span(result.withoutActive().toMillis())
        + ".";
  }

  /** Returns the name of the group that is handed over, with the slot unless it is slot 0. */
  public static String slotLabel(SwitchoverRequest request) {
    return (request.getSlot() == 0 ? "" : "slot " + request.getSlot() + " of ")
        + request.getGroup();
  }

  /** Returns the command line that watches this handover. */
  public static String watchCommand(SwitchoverRequest request, SwitchoverResponse response) {
    return "baton watch " + request.getGroup() + " --from-revision " + response.getRevision();
  }

  /**
   * Returns the command line that addresses this handover, to which {@code --force} or {@code
   * --abort} can be appended.
   */
  public static String command(SwitchoverRequest request, SwitchoverResponse response) {
    return "baton switchover "
        + request.getGroup()
        + (request.getSlot() == 0 ? "" : " --slot " + request.getSlot())
        + " --from "
        + response.getFrom();
  }

  private String line(Event event, String text) {
    return line(event, event.getMember().isEmpty() ? event.getGroup() : event.getMember(), text);
  }

  private String line(Event event, String subject, String text) {
    return line(event.getAtMillis(), subject, text);
  }

  /** Formats a line of progress. */
  String line(long atMillis, String subject, String text) {
    String slotLabel = request.getSlot() == 0 ? "" : "slot " + request.getSlot() + ": ";
    String line =
        String.format(
            Locale.ROOT, "%s  %-12s  %s%s", TimeFormats.clock(atMillis), subject, slotLabel, text);
    return EnumNames.printable(line);
  }

  private String line(Event event, String text, long tookMillis) {
    return String.format(
        Locale.ROOT, "%-64s (%s)", line(event, text), TimeFormats.span(tookMillis));
  }
}
