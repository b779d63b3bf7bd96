package io.baton.jepsen.checker;

/** Identifies a slot of a group. */
public record SlotName(String group, int slot) {
  @Override
  public String toString() {
    return group + "/" + slot;
  }
}
