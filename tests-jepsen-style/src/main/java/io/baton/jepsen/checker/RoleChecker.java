package io.baton.jepsen.checker;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the role invariants of one group's members, which must hold under any fault: at most one
 * member is active at a time, epochs increase, and callbacks come in pairs. In a sharded group, the
 * invariants apply to each slot. Performs no I/O.
 */
public final class RoleChecker {
  /**
   * A period in the active role. It starts with the call to onActive, and ends with the call to
   * onPassive, the death of the process, or a freeze that outlasts the lease.
   */
  private record Tenure(String member, long epoch, long from, long until) {}

  private final List<String> broken = new ArrayList<>();

  private RoleChecker() {}

  /** Describes all violations. */
  public static List<String> brokenIn(List<ProcessLifetime> lives) {
    RoleChecker promises = new RoleChecker();
    List<Tenure> tenures = new ArrayList<>();
    lives.forEach(life -> promises.collect(life, tenures));
    tenures.sort(Comparator.comparingLong(Tenure::from));
    for (int i = 1; i < tenures.size(); i++) {
      promises.compare(tenures.get(i - 1), tenures.get(i));
    }
    return promises.broken;
  }

  /** Describes all violations, checking each slot separately. */
  public static List<String> brokenInSlots(List<ProcessLifetime> lives) {
    Set<Integer> slots = new TreeSet<>();
    lives.forEach(life -> life.events().forEach(event -> slots.add(event.slot())));
    List<String> broken = new ArrayList<>();
    for (int slot : slots) {
      List<ProcessLifetime> ofSlot = lives.stream().map(life -> life.of(slot)).toList();
      brokenIn(ofSlot).forEach(wrong -> broken.add("slot " + slot + ": " + wrong));
    }
    return broken;
  }

  private void compare(Tenure before, Tenure after) {
    if (after.from() < before.until()) {
      broken.add(words(before) + " and " + words(after) + " were active at the same time");
    }
    if (after.epoch() <= before.epoch()) {
      broken.add(words(after) + " became active after " + words(before));
    }
  }

  private void collect(ProcessLifetime life, List<Tenure> tenures) {
    AgentEvent begun = null;
    Kind last = Kind.PASSIVE;
    for (AgentEvent event : life.events()) {
      switch (event.kind()) {
        case ACTIVATING -> {
          expect(life, event, last == Kind.PASSIVE);
          begun = event;
        }
        case ACTIVE -> expect(life, event, last == Kind.ACTIVATING);
        case PASSIVATING -> {
          // onPassive is also called if onActive has failed.
          expect(life, event, last == Kind.ACTIVE || last == Kind.ACTIVATING);
          end(life, begun, event.nanos(), tenures);
          begun = null;
        }
        case PASSIVE -> expect(life, event, last == Kind.PASSIVATING);
        default -> {
          continue;
        }
      }
      last = event.kind();
    }
    end(life, begun, life.endNanos(), tenures);
  }

  private void expect(ProcessLifetime life, AgentEvent event, boolean inOrder) {
    if (!inOrder) {
      broken.add(life.member() + " received " + event.kind() + " out of order");
    }
  }

  private static void end(
      ProcessLifetime life, @Nullable AgentEvent begun, long nanos, List<Tenure> tenures) {
    if (begun != null) {
      long until =
          life.freezeNanos().stream()
              .filter(frozen -> frozen >= begun.nanos() && frozen < nanos)
              .min(Comparator.naturalOrder())
              .orElse(nanos);
      tenures.add(new Tenure(life.member(), begun.epoch(), begun.nanos(), until));
    }
  }

  private static String words(Tenure tenure) {
    return tenure.member() + " under epoch " + tenure.epoch();
  }
}
