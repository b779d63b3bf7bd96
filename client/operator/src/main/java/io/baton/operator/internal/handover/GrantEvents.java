package io.baton.operator.internal.handover;

import io.baton.operator.DiscardedLog;
import io.baton.proto.v1.Event;
import java.util.Optional;
import java.util.OptionalLong;

/** Interprets what a LEASE_GRANTED event says about replicated data. This class does no I/O. */
public final class GrantEvents {
  /** The detail with the discarded amount, which is a number or "unknown". */
  public static final String DISCARDED = "discarded";

  private GrantEvents() {}

  /** Returns what the promotion discards, or empty if it is not known to discard anything. */
  public static Optional<DiscardedLog> discarded(Event granted) {
    return Optional.ofNullable(granted.getDetailsMap().get(DISCARDED))
        .map(amount ->
            new DiscardedLog(
                granted.getGroup(),
                granted.getMember(),
                granted.getEpoch(),
                amount.matches("[0-9]{1,18}")
                    ? OptionalLong.of(Long.parseLong(amount))
                    : OptionalLong.empty()));
  }

  /** Describes the amount, as a phrase that follows the word "discards". */
  public static String amount(DiscardedLog log) {
    return log.amount().isPresent()
        ? "at least " + log.amount().getAsLong() + " of the last primary's log, counted in offsets"
        : "an unknown amount of the last primary's log";
  }

  /** Returns a sentence about the promotion. */
  public static String describe(DiscardedLog log) {
    return "The promotion of %s in %s discards %s."
        .formatted(log.member(), log.group(), amount(log));
  }
}
