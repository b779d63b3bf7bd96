package io.baton.run.postgres.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A physical slot that the former manager of an adopted standby has left behind. */
public record Leftover(Kind kind, String name) {
  /** What the slot was for. */
  public enum Kind {
    /** The standby has streamed through this slot of the primary. */
    USED,
    /** Patroni has kept this slot on the standby for another member, such as the primary. */
    OF_MEMBER,
    /** Patroni has kept this slot on the standby for another program, or has ignored it. */
    OF_PROGRAM
  }

  /** What to do with a leftover. Only {@link #WAIT} keeps it for the next step. */
  public enum Step {
    WAIT,
    FORGET,
    DROP_ON_PRIMARY,
    DROP_HERE,
    /** The slot is a copy of the primary's, which a {@link SlotPlan} maintains from now on. */
    SHARE
  }

  /**
   * Returns the leftovers of a standby that starts under Baton for the first time. If Patroni uses
   * slots, it drops all that are neither a member's nor in its configuration.
   *
   * @param used the standby's {@code primary_slot_name}
   * @param local the standby's own slots
   * @param patroni Patroni's dynamic configuration, or empty if Patroni has not managed the standby
   */
  public static List<Leftover> of(String used, List<String> local, String patroni) {
    if (used.isEmpty() || used.startsWith(SlotNames.PREFIX)) {
      return List.of();
    }
    List<Leftover> found = new ArrayList<>(List.of(new Leftover(Kind.USED, used)));
    boolean mayIgnoreAny =
        Pattern.compile("\"ignore_slots\"\\s*:\\s*\\[\\s*\\{").matcher(patroni).find();
    for (String name : patroni.isEmpty() ? List.<String>of() : local) {
      boolean isConfigured = mayIgnoreAny || patroni.contains('"' + name + '"');
      found.add(new Leftover(isConfigured ? Kind.OF_PROGRAM : Kind.OF_MEMBER, name));
    }
    return found;
  }

  /** Returns the leftover of a line that {@link #toString} has written. */
  public static Optional<Leftover> parse(String line) {
    String[] words = line.split(" ", -1);
    return line.matches("(USED|OF_MEMBER|OF_PROGRAM) \\w+")
        ? Optional.of(new Leftover(Kind.valueOf(words[0]), words[1]))
        : Optional.empty();
  }

  /**
   * Decides about the slot, once this member needs the former slot's WAL no more. A slot that is in
   * use has a consumer that Baton has not taken over.
   *
   * @param here this server's slot of that name
   * @param onPrimary the primary's, which is the same if this server is the primary
   * @param isSettled whether a consumer of this server has had time to reconnect
   */
  public Step next(
      @Nullable SlotState here,
      @Nullable SlotState onPrimary,
      boolean isPrimary,
      boolean isSettled) {
    SlotState slot = kind == Kind.USED ? onPrimary : here;
    if (slot == null || slot.logical()) {
      return Step.FORGET;
    } else if (kind != Kind.USED && onPrimary != null && !isPrimary) {
      return Step.SHARE;
    } else if (slot.isActive() || kind == Kind.OF_PROGRAM) {
      return Step.FORGET;
    }
    return kind == Kind.USED ? Step.DROP_ON_PRIMARY : isSettled ? Step.DROP_HERE : Step.WAIT;
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
