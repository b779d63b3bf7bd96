package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.spec.StateLimits;
import org.jspecify.annotations.Nullable;

/** Validates the fields of lock commands. */
public final class LockValidation {
  private LockValidation() {}

  public static Outcome.@Nullable Rejected validateAcquire(LockCommand.Acquire command) {
    String name = command.name();
    if (name.isEmpty()
        || name.length() > StateLimits.MAX_LOCK_NAME_CHARS
        || name.chars().anyMatch(Character::isISOControl)) {
      return invalid(
          "name",
          "must have 1 to "
              + StateLimits.MAX_LOCK_NAME_CHARS
              + " characters and no control characters");
    }
    if (command.permits() < 1) {
      return invalid("permits", "must be at least 1");
    }
    return command.persistMillis() != 0 && command.waits()
        ? invalid("waits", "must be false for a persistent claim")
        : validateTimes(command.persistMillis(), command.restMillis());
  }

  static Outcome.@Nullable Rejected validateTimes(long persistMillis, long minHoldMillis) {
    Outcome.Rejected invalid = validateTime("persist_millis", persistMillis);
    return invalid != null ? invalid : validateMinHold(minHoldMillis);
  }

  static Outcome.@Nullable Rejected validateMinHold(long millis) {
    return validateTime("rest_millis", millis);
  }

  private static Outcome.@Nullable Rejected validateTime(String field, long millis) {
    return millis < 0 || millis > StateLimits.MAX_MIN_HOLD_MILLIS
        ? invalid(field, millis + " is not between 0 and " + StateLimits.MAX_MIN_HOLD_MILLIS)
        : null;
  }

  public static Outcome.Rejected invalid(String field, String message) {
    return new Outcome.Rejected(Outcome.Code.INVALID, field, message);
  }
}
