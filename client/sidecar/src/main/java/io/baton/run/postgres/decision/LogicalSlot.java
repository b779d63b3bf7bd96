package io.baton.run.postgres.decision;

/**
 * A permanent logical replication slot, or one that is being copied from the primary.
 *
 * @param failover whether PostgreSQL 17 or later is to copy it to the standbys
 * @param synced whether it is such a copy
 * @param usable whether decoding could continue from it
 */
public record LogicalSlot(String name, boolean failover, boolean synced, boolean usable) {
  /**
   * Returns why a subscriber cannot continue after a failover, or an empty string.
   *
   * @param synchronizes whether this node has the settings with which a standby copies slots
   */
  public String warning(int version, boolean inRecovery, boolean synchronizes) {
    String slot = "the logical slot " + name;
    if (inRecovery && synced) {
      return usable ? "" : slot + " is not synchronized with the primary's yet";
    } else if (inRecovery) {
      // From version 16 on, a standby can have slots of its own.
      return failover || version < 16
          ? slot + " has stayed on this former primary, and retains WAL; switch back or drop it"
          : "";
    } else if (version < 17) {
      return slot + " will not fail over, which needs PostgreSQL 17";
    } else if (!failover) {
      return slot + " will not fail over; set its option failover";
    }
    return synchronizes
        ? ""
        : slot + " will not fail over; set sync_replication_slots and hot_standby_feedback";
  }
}
