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
  private record ActivePeriod(ProcessLifetime process, long epoch, long from, long until) {}

  private final List<String> violations = new ArrayList<>();

  private final boolean heldByPeers;

  private RoleChecker(boolean heldByPeers) {
    this.heldByPeers = heldByPeers;
  }

  /** Describes all violations. */
  public static List<String> findViolations(List<ProcessLifetime> lifetimes) {
    return findViolations(lifetimes, false);
  }

  /**
   * Describes all violations.
   *
   * @param heldByPeers whether the group has {@code hold-if-peers-agree}, under which a process
   *     starts its epoch again after a gap in the promises
   */
  public static List<String> findViolations(List<ProcessLifetime> lifetimes, boolean heldByPeers) {
    RoleChecker checker = new RoleChecker(heldByPeers);
    List<ActivePeriod> periods = new ArrayList<>();
    lifetimes.forEach(lifetime -> checker.collect(lifetime, periods));
    periods.sort(Comparator.comparingLong(ActivePeriod::from));
    for (int i = 1; i < periods.size(); i++) {
      checker.compare(periods.get(i - 1), periods.get(i));
    }
    return checker.violations;
  }

  /** Describes all violations, checking each slot separately. */
  public static List<String> findViolationsPerSlot(List<ProcessLifetime> lifetimes) {
    Set<Integer> slots = new TreeSet<>();
    lifetimes.forEach(lifetime -> lifetime.events().forEach(event -> slots.add(event.slot())));
    List<String> violations = new ArrayList<>();
    for (int slot : slots) {
      List<ProcessLifetime> ofSlot =
          lifetimes.stream().map(lifetime -> lifetime.forSlot(slot)).toList();
      findViolations(ofSlot)
          .forEach(violation -> violations.add("slot " + slot + ": " + violation));
    }
    return violations;
  }

  private void compare(ActivePeriod before, ActivePeriod after) {
    if (after.from() < before.until()) {
      violations.add(
          describe(before) + " and " + describe(after) + " were active at the same time");
    }
    boolean mayRepeat = heldByPeers && after.process().equals(before.process());
    if (after.epoch() < before.epoch() || (after.epoch() == before.epoch() && !mayRepeat)) {
      violations.add(describe(after) + " became active after " + describe(before));
    }
  }

  private void collect(ProcessLifetime lifetime, List<ActivePeriod> periods) {
    AgentEvent activation = null;
    Kind last = Kind.PASSIVE;
    long failedStop = 0;
    for (AgentEvent event : lifetime.events()) {
      switch (event.kind()) {
        case ACTIVATING -> {
          expect(lifetime, event, last == Kind.PASSIVE);
          activation = event;
        }
        case ACTIVE -> expect(lifetime, event, last == Kind.ACTIVATING);
        case PASSIVATING -> {
          // onPassive is also called if onActive has failed, and again if it has failed itself.
          boolean repeated = last == Kind.PASSIVE && failedStop != 0 && event.epoch() == failedStop;
          expect(lifetime, event, last == Kind.ACTIVE || last == Kind.ACTIVATING || repeated);
          endPeriod(lifetime, activation, event.nanos(), periods);
          activation = null;
        }
        case PASSIVE -> {
          expect(lifetime, event, last == Kind.PASSIVATING);
          failedStop = event.detail("failed").isEmpty() ? 0 : event.epoch();
        }
        default -> {
          continue;
        }
      }
      last = event.kind();
    }
    endPeriod(lifetime, activation, lifetime.endNanos(), periods);
  }

  private void expect(ProcessLifetime lifetime, AgentEvent event, boolean inOrder) {
    if (!inOrder) {
      violations.add(lifetime.member() + " received " + event.kind() + " out of order");
    }
  }

  private static void endPeriod(
      ProcessLifetime lifetime,
      @Nullable AgentEvent activation,
      long nanos,
      List<ActivePeriod> periods) {
    if (activation != null) {
      long until =
          lifetime.freezeNanos().stream()
              .filter(frozen -> frozen >= activation.nanos() && frozen < nanos)
              .min(Comparator.naturalOrder())
              .orElse(nanos);
      periods.add(new ActivePeriod(lifetime, activation.epoch(), activation.nanos(), until));
    }
  }

  private static String describe(ActivePeriod period) {
    return period.process().member() + " under epoch " + period.epoch();
  }
}
