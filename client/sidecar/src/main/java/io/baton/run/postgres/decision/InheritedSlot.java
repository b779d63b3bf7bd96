package io.baton.run.postgres.decision;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a standby has last seen of another program's slot on its primary. After a promotion, it is
 * kept until the consumer is known to continue. That is the only evidence: PostgreSQL refuses a
 * consumer that is ahead, but shows the refusal in no view.
 *
 * @param timeline the timeline of that primary
 */
public record InheritedSlot(String name, boolean wasStreaming, long timeline, long position) {
  /** Returns the slot of a line that {@link #toString} has written. */
  public static Optional<InheritedSlot> parse(String line) {
    if (!line.matches("\\w+ (true|false) [0-9]{1,10} [0-9]{1,18}")) {
      return Optional.empty();
    }
    String[] words = line.split(" ", -1);
    return Optional.of(
        new InheritedSlot(
            words[0], words[1].equals("true"), Long.parseLong(words[2]), Long.parseLong(words[3])));
  }

  /**
   * Returns what remains to be watched.
   *
   * @param slot this primary's slot of that name
   */
  public Optional<InheritedSlot> after(@Nullable SlotState slot, TimelineHistory history, Wal wal) {
    if (slot == null) {
      // A slot of this name would now be a new one.
      return Optional.of(new InheritedSlot(name, false, timeline, 0));
    }
    boolean ahead = isAhead(history);
    if (ahead && slot.logical()) {
      return Optional.of(this); // Its subscriber continues without an error.
    }
    // A standby that has diverged still confirms its own position.
    boolean continues =
        slot.use() == SlotState.Use.STREAMING
            || slot.position() > position + (ahead ? wal.segmentBytes() : 0);
    return continues || !(ahead || wasStreaming) ? Optional.empty() : Optional.of(this);
  }

  /**
   * Returns the warning about a slot that is still watched, or an empty string.
   *
   * @param isOverdue whether its consumer has had time to reconnect
   */
  public String warning(
      @Nullable SlotState slot, TimelineHistory history, Wal wal, boolean isOverdue) {
    if (slot == null) {
      return "the slot %s has stayed on the former primary; create it here, and resynchronize its consumer"
          .formatted(name);
    }
    String ahead = "the consumer of the slot " + name + " is ahead of this primary; ";
    // pg_receivewal repeats its incomplete segment, and so can continue if the fork is in that.
    boolean isRefused = wal.segmentAt(position) > wal.segmentAt(history.endOf(timeline));
    if (isAhead(history) && slot.logical()) {
      return ahead + "drop the slot, and resynchronize the consumer";
    } else if (isAhead(history) && (isRefused || isOverdue)) {
      return ahead + "move its WAL from " + fork(history, wal) + " on away, or rewind it";
    }
    return isOverdue
        ? "the consumer of the slot %s has not returned since the promotion; point it here, and if it is refused as ahead, %s"
            .formatted(
                name,
                slot.logical()
                    ? "resynchronize it"
                    : "move its WAL from " + fork(history, wal) + " on away")
        : "";
  }

  private boolean isAhead(TimelineHistory history) {
    return history.contains(timeline) && position > history.endOf(timeline);
  }

  private String fork(TimelineHistory history, Wal wal) {
    return wal.segmentName(timeline, wal.segmentAt(history.endOf(timeline)) + 1);
  }

  @Override
  public String toString() {
    return name + " " + wasStreaming + " " + timeline + " " + position;
  }
}
