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
 * Follows one switchover by its events, from the order, or from the revocation where nothing has to
 * be waited for, to the first lease that started, and tells it. Times are the coordinators' wall
 * clock, for people. Pure; one thread.
 */
public final class HandoverTracker {
  /** How it stands. */
  public enum State {
    /** Ordered: it begins when somebody is a candidate for it. */
    WAITING,
    /** The holder is finishing its work, and its lease is still valid. */
    RELEASING,
    /** Under way. */
    RUNNING,
    /** Somebody else is active. */
    DONE,
    /** The order came to nothing; {@link #why} says what happened instead. */
    NOT_BEGUN,
    /** The release request was withdrawn; {@link #why} says by whom. */
    ABORTED,
    /** The group is being deleted, so nobody will be. */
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
   * A handover of which nothing was seen yet.
   *
   * @param order what was asked for
   * @param oldEpoch the epoch of the lease that is to be handed on
   */
  public HandoverTracker(SwitchoverRequest order, long oldEpoch) {
    this.order = order;
    this.oldEpoch = oldEpoch;
  }

  /** How it stands. */
  public State state() {
    return state;
  }

  /** Whether more is to come. */
  public boolean isOpen() {
    return state == State.WAITING || state == State.RELEASING || state == State.RUNNING;
  }

  /** Present once the former holder has stopped, unless it stopped cleanly. */
  Optional<ForcedStop> forcedStop() {
    return forcedStop;
  }

  /** Who is active now; empty while nobody is. */
  public String active() {
    return state == State.DONE ? holder : "";
  }

  /** Why the handover did not begin or was aborted; empty in any other state. */
  public String why() {
    return why;
  }

  /** Takes the next event; a line for people, or null where it says nothing about this handover. */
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

  // ------------------------------------------------------------------ before it begins

  private @Nullable String planned(Event event) {
    if (event.getEpoch() != oldEpoch) {
      return null;
    }
    if (state == State.WAITING) {
      return notBegun(event, "another order took its place" + to(event) + by(event));
    }
    state = State.WAITING;
    plannedAt = event.getAtMillis();
    String whom = order.getTo().isEmpty() ? "somebody" : order.getTo();
    return line(event, "waits up to " + patience() + " until " + whom + " is a candidate");
  }

  /** A new process in a member's place is no loss. */
  private boolean isLossOfTarget(Event event) {
    return event.getType().equals("MEMBER_GONE")
        && event.getMember().equals(order.getTo())
        && event.getCause() != Cause.CAUSE_SUPERSEDED
        && event.getCause() != Cause.CAUSE_PROVEN_DEAD;
  }

  /** The cluster keeps the order: whoever is back in time is still its target. */
  private String gone(Event event) {
    return order.getTo()
        + " is gone ("
        + EnumNames.of(event.getCause())
        + "); if it is back within "
        + patience()
        + " of the order, the handover may still begin";
  }

  private String dropped(Event event) {
    if (event.getCause() == Cause.CAUSE_REQUESTED) {
      return "it was aborted " + StopEvents.abortedBy(event);
    }
    return event.getCause() == Cause.CAUSE_DEADLINE_PASSED
        ? (order.getTo().isEmpty() ? "nobody was a" : order.getTo() + " was no")
            + " candidate within "
            + patience()
            + ", so the order was dropped"
        : "the order was dropped: " + EnumNames.of(event.getCause());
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

  // ------------------------------------------------------------------ from then on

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

  /** While the order waits for a candidate, the abort concerns an earlier handover. */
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
          event.getMember()
              + " was told to step down meanwhile: "
              + EnumNames.of(event.getCause())
              + to(event));
    }
    state = next;
    begunAt = event.getAtMillis();
    return waited ? line(event, what, begunAt - plannedAt) : line(event, what);
  }

  private String ended(Event event) {
    if (state == State.WAITING) {
      return notBegun(
          event, event.getMember() + "'s lease ended meanwhile: " + EnumNames.of(event.getCause()));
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
      return "lease ended without its word: " + EnumNames.of(ended.getCause());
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

  /** Under which the new active holds its lease; 0: nobody was granted one yet. */
  public long epoch() {
    return epoch;
  }

  /** From the order to step down until the new active has started. */
  public long tookMillis() {
    return startedAt - begunAt;
  }

  /** How much of that nobody was active. */
  public long freeMillis() {
    return startedAt - endedAt;
  }

  // ------------------------------------------------------------------ lines

  /** The last line, once it is done. */
  public static String summary(SwitchoverRequest order, Switchover.Result result) {
    return result
            .forcedStop()
            .map(
                stop ->
                    "Forced: "
                        + stop.member()
                        + " did not stop cleanly ("
                        + stop.reason()
                        + "). Handed over in ")
            .orElse("Done in ")
        + TimeFormats.span(result.took().toMillis())
        + ". "
        + (order.getSlot() == 0 ? "Without" : "Slot " + order.getSlot() + " without")
        + " an active: "
        + TimeFormats.span(result.withoutActive().toMillis())
        + ".";
  }

  /** What is handed over. */
  public static String where(SwitchoverRequest order) {
    return (order.getSlot() == 0 ? "" : "slot " + order.getSlot() + " of ") + order.getGroup();
  }

  /** The command that follows it. */
  public static String watch(SwitchoverRequest order, SwitchoverResponse begun) {
    return "baton watch " + order.getGroup() + " --from-revision " + begun.getRevision();
  }

  /**
   * The command that addresses this handover, to which {@code --force} or {@code --abort} is added.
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
