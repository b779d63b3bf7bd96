package io.baton.coordinator.state.move;

import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_ENDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_REVOKED;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The move of one slot away from its holder, until a successor works. It is derived from the
 * history and the state, and never stored. The API's message {@code Move} explains each value.
 *
 * @param events the move's events, which are none if it has not begun, or began before the part of
 *     the history that was read
 */
public record Move(String group, int slot, String from, List<HistoryEvent> events, Status status) {
  /** The phase of a move in progress, or the outcome of one that has ended. */
  public enum Status {
    WAITING,
    RELEASING,
    STOP_OVERDUE,
    REVOKED,
    VACANT,
    STARTING,
    CONFIRMING,
    SUCCEEDED,
    FORCED,
    RETURNED,
    ABORTED,
    DROPPED,
    SUPERSEDED,
    FAILED;

    public boolean isOutcome() {
      return compareTo(SUCCEEDED) >= 0;
    }

    public boolean isSuccess() {
      return this == SUCCEEDED || this == FORCED;
    }
  }

  /** A successor that lost its lease before it worked, with its own explanation if it gave one. */
  public record FailedStart(String member, ChangeCause cause, String detail) {}

  /** Returns the revision of the first event, or 0 if there is none. */
  public long id() {
    return events.isEmpty() ? 0 : events.getFirst().revision();
  }

  /** Returns the epoch of the lease that is given up, or 0 if there is no event. */
  public long fromEpoch() {
    return events.isEmpty() ? 0 : events.getFirst().epoch();
  }

  public Stream<HistoryEvent> eventsOf(HistoryEvent.Type... types) {
    return events.stream().filter(event -> List.of(types).contains(event.type()));
  }

  public Optional<HistoryEvent> last(HistoryEvent.Type type) {
    return eventsOf(type).max(Comparator.comparingLong(HistoryEvent::revision));
  }

  /**
   * Returns why the former holder's stop was not clean. A holder that failed counts too, because
   * nothing shows that it finished its work.
   */
  public Optional<String> forcedStop() {
    HistoryEvent ended = eventsOf(LEASE_ENDED).findFirst().orElse(null);
    if (ended == null || "clean".equals(ended.details().get("stop"))) {
      return Optional.empty();
    }
    if (ended.details().containsKey("stop")) {
      return Optional.of(ended.details().getOrDefault("stop_detail", "its work was interrupted"));
    }
    return eventsOf(LEASE_REVOKED, LEASE_ENDED)
        .filter(event -> event.epoch() == ended.epoch())
        .flatMap(event -> Stream.ofNullable(event.cause()))
        .filter(cause -> cause.isFailure() && cause != ChangeCause.UNHEALTHY)
        .findFirst()
        .map(cause -> "its lease ended before it reported its stop: " + cause);
  }

  /** Returns the latest failed start of each member. */
  public List<FailedStart> failedStarts() {
    List<FailedStart> failed = new ArrayList<>();
    long epoch = fromEpoch();
    for (HistoryEvent loss : eventsOf(LEASE_REVOKED, LEASE_ENDED).toList()) {
      if (loss.epoch() > epoch && loss.cause() != null) {
        epoch = loss.epoch();
        failed.removeIf(earlier -> earlier.member().equals(loss.member()));
        failed.add(new FailedStart(loss.member(), loss.cause(), explanationOf(loss)));
      }
    }
    return failed;
  }

  /** A member may explain its failure with the loss of its lease, or else before or after it. */
  private String explanationOf(HistoryEvent loss) {
    return Stream.concat(Stream.of(loss), events.reversed().stream())
        .filter(event -> event.member().equals(loss.member()))
        .flatMap(event -> Stream.ofNullable(event.details().get("detail")))
        .findFirst()
        .orElse("");
  }

  Move with(Status next) {
    return new Move(group, slot, from, events, next);
  }

  /** Returns the ended move, once the member works. It is empty if no successor is needed. */
  Move endedAt(String member) {
    return with(
        member.equals(from)
            ? Status.RETURNED
            : forcedStop().isPresent() ? Status.FORCED : Status.SUCCEEDED);
  }
}
