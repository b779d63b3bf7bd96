package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.model.Lifetime.Name;

/** A host or a zone whose leases a drain moves in turns. See {@link DrainOrder}. */
public record DrainScope(boolean isZone, String name) implements Comparable<DrainScope> {
  /** The scope of a member that reports no host. It is never drained. */
  public static final DrainScope NONE = new DrainScope(false, "");

  Name toName() {
    return isZone ? Name.zone(name) : Name.host(name);
  }

  @Override
  public int compareTo(DrainScope other) {
    return isZone == other.isZone
        ? name.compareTo(other.name)
        : Boolean.compare(isZone, other.isZone);
  }
}
