package io.baton.operator.internal.handover;

import io.baton.operator.ForcedStop;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.StopKind;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the history events that record how a planned handover ended. This class does no I/O.
 */
public final class StopEvents {
  private StopEvents() {}

  /** Returns how the holder stopped, according to a LEASE_ENDED event. */
  public static StopKind kind(Event ended) {
    if (isForced(ended)) {
      return StopKind.STOP_KIND_FORCED;
    }
    return isClean(ended) ? StopKind.STOP_KIND_CLEAN : StopKind.STOP_KIND_UNSPECIFIED;
  }

  static boolean isForced(Event ended) {
    return ended.getCause() == Cause.CAUSE_FORCED
        || ended.getDetailsOrDefault("stop", "").equals("forced");
  }

  static boolean isClean(Event ended) {
    return ended.getDetailsOrDefault("stop", "").equals("clean");
  }

  /**
   * Returns what ended the wait for the holder, according to a LEASE_REVOKED event: the name of a
   * cause, or an empty string if no release was pending.
   */
  static String trigger(Event revoked) {
    return revoked.getDetailsOrDefault("trigger", "");
  }

  /**
   * Returns the forced stop that a LEASE_ENDED event records. A holder that failed during the
   * handover counts too, because nothing shows that it finished its work.
   *
   * @param revoked the LEASE_REVOKED event of the same lease, if it was seen
   */
  static Optional<ForcedStop> forcedStop(Event ended, @Nullable Event revoked) {
    return reason(ended, revoked == null ? Event.getDefaultInstance() : revoked)
        .map(EnumNames::printable)
        .map(reason ->
            new ForcedStop(
                ended.getGroup(), ended.getSlot(), ended.getMember(), ended.getEpoch(), reason));
  }

  private static Optional<String> reason(Event ended, Event revoked) {
    String detail = ended.getDetailsOrDefault("stop_detail", "");
    if (isForced(ended) && !detail.isEmpty()) {
      return Optional.of(detail);
    }
    if (isClean(ended)) {
      return Optional.empty();
    }
    if (revoked.getCause() == Cause.CAUSE_SERVICE_FAILED) {
      return Optional.of("its service failed");
    }
    return switch (ended.getCause()) {
      case CAUSE_FORCED -> Optional.of("it did not report its stop within the TTL");
      case CAUSE_SESSION_EXPIRED,
          CAUSE_DISCONNECTED,
          CAUSE_SUPERSEDED,
          CAUSE_PROVEN_DEAD,
          CAUSE_CRASHED ->
          Optional.of(
              "its lease ended before it reported its stop: " + EnumNames.of(ended.getCause()));
      default -> isForced(ended) ? Optional.of("its work was interrupted") : Optional.empty();
    };
  }

  /** Returns whether a drain gives up on a lease after this LEASE_RELEASE_ABORTED event. */
  static boolean endsDrain(Event aborted) {
    String reason = aborted.getDetailsOrDefault("reason", "");
    return !reason.equals("no_successor") && !reason.equals("spec_changed");
  }

  /**
   * Describes who or what caused a LEASE_RELEASE_ABORTED event, as a phrase that follows the word
   * "aborted".
   */
  static String abortedBy(Event aborted) {
    return switch (aborted.getDetailsOrDefault("reason", "")) {
      case "deadline" ->
          "because "
              + aborted.getMember()
              + " did not stop within demote-deadline (on-demote-deadline: abort)";
      case "not_stopped" ->
          "because " + aborted.getMember() + " did not stop after its work was interrupted";
      case "undrained" -> "because " + operator(aborted) + " ended the drain";
      case "spec_changed" -> "because the group's settings changed";
      case "no_successor" -> "because no member can take over";
      default -> "by " + operator(aborted);
    };
  }

  private static String operator(Event event) {
    String name = event.getActor().getName();
    String reason = event.getActor().getReason();
    return EnumNames.printable(
        (name.isEmpty() ? "an operator" : name) + (reason.isEmpty() ? "" : " (" + reason + ")"));
  }
}
