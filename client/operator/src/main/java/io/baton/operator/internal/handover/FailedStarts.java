package io.baton.operator.internal.handover;

import io.baton.health.EventNames;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the members whose start has failed, and their reasons, in the events of one group. This
 * class does no I/O and is not thread-safe.
 */
final class FailedStarts {
  private final Set<Long> startingEpochs = new HashSet<>();
  private final Map<String, Cause> failures = new LinkedHashMap<>();

  /** A member's own explanation can arrive before or after the end of its lease. */
  private final Map<String, String> explanations = new HashMap<>();

  /** Returns whether the event shows that a lease's start has succeeded. */
  static boolean confirmsStart(Event event) {
    return event.getType().equals(EventNames.LEASE_CONFIRMED)
        || (event.getType().equals(EventNames.LEASE_STARTED)
            && !event.containsDetails("unconfirmed"));
  }

  void onEvent(Event event) {
    if (confirmsStart(event)) {
      startingEpochs.remove(event.getEpoch());
    }
    String detail = event.getDetailsOrDefault("detail", "");
    switch (event.getType()) {
      case EventNames.LEASE_GRANTED -> startingEpochs.add(event.getEpoch());
      case EventNames.LEASE_REVOKED, EventNames.LEASE_ENDED -> {
        if (startingEpochs.remove(event.getEpoch())) {
          failures.put(event.getMember(), event.getCause());
          if (!detail.isEmpty()) {
            explanations.put(event.getMember(), detail);
          }
        }
      }
      case EventNames.READINESS_CHANGED, EventNames.OBSTACLE_CHANGED -> {
        if (!detail.isEmpty()) {
          explanations.put(event.getMember(), detail);
        }
      }
      default -> {}
    }
  }

  boolean isEmpty() {
    return failures.isEmpty();
  }

  /** Returns a clause such as {@code b failed to start (the command exited with 2)}. */
  String describe() {
    return failures.entrySet().stream()
        .map(failure ->
            "%s failed to start (%s)"
                .formatted(
                    failure.getKey(),
                    explanations.getOrDefault(failure.getKey(), EnumNames.of(failure.getValue()))))
        .map(EnumNames::printable)
        .collect(Collectors.joining(" and "));
  }

  /** Returns the same clause, followed by what to do. */
  String describeWithRemedy() {
    return describe()
        + "; check the log of "
        + String.join(" and ", failures.keySet())
        + ", and repair the service there";
  }
}
