package io.baton.coordinator.state;

import io.baton.coordinator.state.model.Slot;
import java.lang.reflect.Field;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.TreeMap;

/** Counts how often a group's slots are read, so that a test can limit a cost without a clock. */
public final class SlotReads extends TreeMap<Integer, Slot> {
  private static final long serialVersionUID = 1;

  private long count;

  private SlotReads() {}

  /** Runs the action, and returns how many of the group's slots it has looked up or visited. */
  public static long during(Group group, Runnable action) throws ReflectiveOperationException {
    SlotReads reads = new SlotReads();
    reads.putAll(group.slots());
    Field slots = Group.class.getDeclaredField("slots");
    slots.setAccessible(true);
    slots.set(group, reads);
    action.run();
    return reads.count;
  }

  @Override
  public Slot get(Object index) {
    count++;
    return super.get(index);
  }

  @Override
  public Collection<Slot> values() {
    Collection<Slot> slots = super.values();
    return new AbstractCollection<>() {
      @Override
      public Iterator<Slot> iterator() {
        return slots.stream().peek(_ -> count++).iterator();
      }

      @Override
      public int size() {
        return slots.size();
      }
    };
  }
}
