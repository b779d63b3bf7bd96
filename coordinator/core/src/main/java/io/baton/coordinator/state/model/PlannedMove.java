package io.baton.coordinator.state.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * A planned move that has stopped a working holder, and after which no successor has really worked
 * yet. Until one has, the slot can return to the former holder.
 *
 * @param from the former holder
 * @param session the former holder's session; a later process is not known to work
 * @param tried the members that have got the slot since, in order
 * @param confirmed whether a start has been confirmed, which completes the move for operators.
 *     Below feature level 6, the move is forgotten instead.
 */
public record PlannedMove(
    String from, long session, ChangeCause cause, List<String> tried, boolean confirmed) {
  /** Limits the downtime in a large group whose standbys all have the same fault. */
  private static final int MAX_ATTEMPTS = 8;

  public PlannedMove {
    tried = List.copyOf(tried);
  }

  /** Returns whether the slot should return without another successor being tried. */
  public boolean isExhausted() {
    return (cause == ChangeCause.ROLLOUT && !confirmed) || tried.size() >= MAX_ATTEMPTS;
  }

  public PlannedMove withAttemptBy(String member) {
    return new PlannedMove(
        from,
        session,
        cause,
        Stream.concat(tried.stream(), Stream.of(member)).limit(MAX_ATTEMPTS).toList(),
        confirmed);
  }

  public PlannedMove withoutAttemptBy(String member) {
    List<String> others = tried.stream().filter(each -> !each.equals(member)).toList();
    return new PlannedMove(from, session, cause, others, confirmed);
  }

  public PlannedMove confirm() {
    return new PlannedMove(from, session, cause, tried, true);
  }
}
