package io.baton.run.postgres.decision;

/**
 * One sample of a permanent replication slot.
 *
 * @param position how far its consumer has confirmed the WAL, or 0
 * @param retainedBytes how much WAL it retains
 * @param xmin the oldest transaction whose rows it retains in all tables, or 0
 * @param xminAge the age of the oldest transaction whose rows it retains, also in the catalogs
 */
public record SlotState(
    String name,
    boolean logical,
    Use use,
    long position,
    long retainedBytes,
    long xmin,
    long xminAge) {
  /** Whether a consumer uses the slot. */
  public enum Use {
    /** PostgreSQL has invalidated it. */
    LOST,
    UNUSED,
    /** A consumer holds it, but has not caught up. */
    CONNECTED,
    STREAMING
  }

  public boolean isActive() {
    return use == Use.CONNECTED || use == Use.STREAMING;
  }

  public boolean isBatons() {
    return name.startsWith(SlotNames.PREFIX);
  }
}
