package io.baton.run.postgres.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a standby does so that other programs' physical slots move with the primary's role.
 *
 * <p>A slot is <i>shared</i> if it stands for the same consumer as the primary's slot of that name.
 * That is the case for a copy that this node has made, and for a former primary's slot once its
 * successor has such a copy. All other slots of a standby are its own, and are left alone.
 *
 * @param memory what to remember for the next plan
 * @param drop the local slots to drop. Shared ones among them are then created again
 * @param advanceHere the primary's slots whose local copies must exist, and follow them
 * @param advanceThere the local slots whose consumer is connected here, so that the primary's
 *     follow them
 * @param warning why a slot would not move, or an empty string
 */
public record SlotPlan(
    Memory memory,
    List<String> drop,
    List<Slot> advanceHere,
    List<Slot> advanceThere,
    String warning) {
  /**
   * A permanent physical slot.
   *
   * @param offset from where on it retains the WAL, or 0 if it was never used or is lost
   * @param holdsRows whether it keeps {@code VACUUM} from removing rows
   */
  public record Slot(String name, long offset, boolean active, boolean holdsRows) {}

  /**
   * What a node knows about its slots.
   *
   * @param ofFormerPrimary the slots that it had as a primary, and has not seen on a primary since
   */
  public record Memory(Set<String> shared, Set<String> ofFormerPrimary) {}

  /**
   * Plans one step.
   *
   * @param sharedByPrimary the slots that the primary remembers as shared
   * @param oldestOffset where the standby's oldest WAL file begins
   */
  public static SlotPlan of(
      Memory known,
      Map<String, Slot> local,
      Map<String, Slot> primary,
      Set<String> sharedByPrimary,
      long oldestOffset) {
    Set<String> leftBehind = new TreeSet<>(known.ofFormerPrimary());
    leftBehind.removeIf(name -> primary.containsKey(name) || !local.containsKey(name));
    Set<String> shared = new TreeSet<>();
    List<String> drop = new ArrayList<>();
    List<Slot> here = new ArrayList<>();
    List<Slot> there = new ArrayList<>();
    List<String> warnings = new ArrayList<>();

    for (String name : known.shared()) {
      if (local.containsKey(name) && !primary.containsKey(name) && !leftBehind.contains(name)) {
        shared.add(name);
        drop.add(name);
      }
    }
    for (Slot original : primary.values()) {
      String name = original.name();
      Slot copy = local.get(name);
      if (copy != null
          && !known.shared().contains(name)
          && !(known.ofFormerPrimary().contains(name) && sharedByPrimary.contains(name))) {
        continue;
      }
      shared.add(name);
      if (copy != null && copy.active()) {
        there.add(copy);
        continue;
      }
      // Advancing neither revives a lost slot nor releases rows.
      if (copy != null && (copy.holdsRows() || (copy.offset() == 0 && original.offset() != 0))) {
        drop.add(name);
      }
      here.add(original);
      if (original.offset() != 0 && original.offset() < oldestOffset) {
        warnings.add(
            "the slot %s would not survive a promotion, because this node lacks WAL that its consumer still needs; let the consumer catch up, or drop the slot"
                .formatted(name));
      }
    }
    leftBehind.forEach(name ->
        warnings.add(
            "the slot %s has stayed on this former primary, and retains WAL; drop it here, and create it on the primary if it is still needed"
                .formatted(name)));
    return new SlotPlan(
        new Memory(shared, leftBehind),
        drop,
        here,
        there,
        warnings.stream().findFirst().orElse(""));
  }
}
