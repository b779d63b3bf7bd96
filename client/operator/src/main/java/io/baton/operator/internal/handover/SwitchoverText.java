package io.baton.operator.internal.handover;

import io.baton.health.EventNames;
import io.baton.operator.Switchover;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.util.Locale;
import java.util.Optional;

/** Formats the steps and the result of a switchover. Times come from the leader's wall clock. */
public record SwitchoverText(SwitchoverRequest request) {
  /** Returns the name of the group that is handed over, with the slot unless it is slot 0. */
  public String slotLabel() {
    return (request.getSlot() == 0 ? "" : "slot " + request.getSlot() + " of ")
        + request.getGroup();
  }

  /** Returns the command line that watches the handover. */
  public String watchCommand(SwitchoverResponse response) {
    return "baton watch " + request.getGroup() + " --from-revision " + response.getRevision();
  }

  /** Returns the command line to which {@code --force} or {@code --abort} can be appended. */
  public String command(SwitchoverResponse response) {
    String slot = request.getSlot() == 0 ? "" : " --slot " + request.getSlot();
    return "baton switchover " + request.getGroup() + slot + " --from " + response.getFrom();
  }

  /** Returns the summary line of a completed switchover. */
  public String summary(Switchover.Result result, Optional<Incident> incident) {
    return "%s in %s. Downtime%s: %s."
        .formatted(
            result
                .forcedStop()
                .map(stop ->
                    "Forced: %s did not stop cleanly (%s). Handed over"
                        .formatted(stop.member(), stop.reason()))
                .orElse("Done"),
            TimeFormats.span(result.took().toMillis()),
            request.getSlot() == 0 ? "" : " of slot " + request.getSlot(),
            incident.map(Incident::getDowntimeText).orElse("not recorded"));
  }

  /** Explains why a switchover that waited for a candidate was dropped or superseded. */
  String notBegun(Event last) {
    String target = last.getDetailsOrDefault("target", "");
    String to = target.isEmpty() ? "" : ", to " + target;
    String cause = EnumNames.of(last.getCause());
    return switch (last.getType()) {
      case EventNames.SWITCHOVER_PLANNED ->
          "it was replaced by another switchover" + to + actor(last);
      case EventNames.LEASE_ENDED -> last.getMember() + "'s lease ended in the meantime: " + cause;
      case EventNames.SWITCHOVER_DROPPED ->
          switch (last.getCause()) {
            case CAUSE_REQUESTED -> "it was aborted by " + MoveText.operator(last);
            case CAUSE_DEADLINE_PASSED ->
                (target.isEmpty() ? "no member became" : target + " did not become")
                    + " a candidate within "
                    + TimeFormats.setting(request.getWaitMillis())
                    + ", so the switchover was dropped";
            default -> "the switchover was dropped: " + cause;
          };
      default -> last.getMember() + " was told to step down in the meantime: " + cause + to;
    };
  }

  /** Returns the progress line for an event of the move, or an empty string if it has none. */
  String step(Move move, int index) {
    Event event = move.getEvents(index);
    String text = describe(move, event);
    if (text.isEmpty()) {
      return "";
    }
    String subject = event.getMember().isEmpty() ? event.getGroup() : event.getMember();
    String line = line(event.getAtMillis(), subject, text);
    long since = beginningOfPhase(move, index);
    return since == 0
        ? line
        : String.format(
            Locale.ROOT, "%-64s (%s)", line, TimeFormats.span(event.getAtMillis() - since));
  }

  /** Returns when the phase that an event ends has begun, or 0 if it ends none. */
  private static long beginningOfPhase(Move move, int index) {
    Event event = move.getEvents(index);
    return switch (event.getType()) {
      case EventNames.LEASE_CONFIRMED -> latest(move, index, EventNames.LEASE_STARTED);
      case EventNames.LEASE_STARTED, EventNames.LEASE_ENDED ->
          event.getEpoch() == move.getFromEpoch()
              ? move.getBegunAtMillis()
              : latest(move, index, EventNames.LEASE_GRANTED);
      default -> index == 1 ? latest(move, index, EventNames.SWITCHOVER_PLANNED) : 0;
    };
  }

  private static long latest(Move move, int before, String type) {
    return move.getEventsList().subList(0, before).stream()
        .filter(event -> event.getType().equals(type))
        .mapToLong(Event::getAtMillis)
        .reduce(0, (_, later) -> later);
  }

  private String describe(Move move, Event event) {
    boolean ofHolder = event.getEpoch() == move.getFromEpoch();
    String stop = event.getDetailsOrDefault("stop", "");
    return switch (event.getType()) {
      case EventNames.SWITCHOVER_PLANNED ->
          "waiting up to %s for %s to become a candidate"
              .formatted(
                  TimeFormats.setting(request.getWaitMillis()),
                  request.getTo().isEmpty() ? "any member" : request.getTo());
      case EventNames.LEASE_RELEASE_REQUESTED -> ofHolder ? "asked to finish and step down" : "";
      case EventNames.LEASE_RELEASE_ABORTED -> "handover aborted";
      case EventNames.LEASE_RELEASE_OVERDUE -> "demote-deadline passed, interrupting its work";
      case EventNames.LEASE_RELEASE_STALLED -> "has not stopped after a second demote-deadline";
      case EventNames.LEASE_REVOKED ->
          ofHolder ? revocation(event) : failedStart(move, event) + EnumNames.of(event.getCause());
      case EventNames.LEASE_ENDED ->
          event.getCause() != Cause.CAUSE_STOPPED && !stop.equals("clean")
              ? "lease ended without a stop report: " + EnumNames.of(event.getCause())
              : (stop.equals("forced") ? "stopped by force" : "reported PASSIVE")
                  + ", lease released";
      case EventNames.CATCH_UP_TIMED_OUT -> "catch-up-deadline passed";
      case EventNames.LEASE_GRANTED -> "granted epoch " + event.getEpoch();
      case EventNames.LEASE_STARTED ->
          "reported ACTIVE"
              + (event.containsDetails("unconfirmed") ? ", waiting for its settle time" : "");
      case EventNames.LEASE_CONFIRMED -> "kept running, start confirmed";
      case EventNames.GROUP_DELETED -> "the group is being deleted";
      default -> "";
    };
  }

  private static String revocation(Event event) {
    String trigger = event.getDetailsOrDefault("trigger", "");
    return switch (trigger) {
      case "" -> "told to step down";
      case "STOPPED" -> ""; // LEASE_ENDED follows in the same round.
      case "DEADLINE_PASSED" -> "demote-deadline passed, forcing the stop";
      case "REQUESTED" -> "forcing the stop" + actor(event);
      default -> "lease revoked: " + trigger;
    };
  }

  private static String failedStart(Move move, Event revoked) {
    boolean started =
        move.getEventsList().stream()
            .anyMatch(e ->
                e.getType().equals(EventNames.LEASE_STARTED) && e.getEpoch() == revoked.getEpoch());
    return started ? "did not keep running: " : "did not become active: ";
  }

  private static String actor(Event event) {
    return event.getActor().getName().isEmpty() ? "" : ", by " + event.getActor().getName();
  }

  String line(long atMillis, String subject, String text) {
    String slot = request.getSlot() == 0 ? "" : "slot " + request.getSlot() + ": ";
    return EnumNames.printable(
        String.format(
            Locale.ROOT, "%s  %-12s  %s%s", TimeFormats.clock(atMillis), subject, slot, text));
  }
}
