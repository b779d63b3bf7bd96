package io.baton.coordinator.disk;

/** Disks for whoever tests something else. */
public final class Disks {
  /** Never full. */
  public static final DiskSpaceGuard ROOMY =
      new DiskSpaceGuard(() -> Long.MAX_VALUE, DiskSpaceGuard.Bounds.DEFAULT);

  private Disks() {}
}
