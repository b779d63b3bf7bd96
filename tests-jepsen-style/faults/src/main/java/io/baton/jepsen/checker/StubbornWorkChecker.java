package io.baton.jepsen.checker;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.testing.checks.RunsOnce;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that no successor starts beside work that ignores its lease and its interrupts, except in
 * the cases that the guarantees page lists. It compares the steps of that work with the successors'
 * calls to onActive. Not thread-safe.
 */
public final class StubbornWorkChecker {
  private final long toleranceNanos;
  private final Map<Long, RunsOnce.Revocation> revocations = new HashMap<>();

  /**
   * Creates a checker that has seen no history.
   *
   * @param toleranceNanos the maximum error when times from different processes are compared
   */
  public StubbornWorkChecker(long toleranceNanos) {
    this.toleranceNanos = toleranceNanos;
  }

  /** Processes the next event of the history. */
  public void onEvent(ObservedEvent event) {
    if (event.type().equals("LEASE_REVOKED")) {
      String trigger = event.details().getOrDefault("trigger", "");
      revocations.put(event.epoch(), new RunsOnce.Revocation(event.cause(), trigger));
    }
  }

  /**
   * Describes each overlap that the manual rules out.
   *
   * @param holders the processes whose work is checked
   * @param members all processes of their group
   */
  public List<String> findViolations(
      String group, List<ProcessLifetime> holders, List<ProcessLifetime> members) {
    List<String> violations = new ArrayList<>();
    for (ProcessLifetime holder : holders) {
      Map<Long, AgentEvent> lastSteps = new HashMap<>();
      events(holder, AgentEvent.Kind.WORKED).forEach(step -> lastSteps.put(step.epoch(), step));
      for (AgentEvent step : lastSteps.values()) {
        RunsOnce.Revocation end = revocations.getOrDefault(step.epoch(), RunsOnce.Revocation.NONE);
        SlotName slot = new SlotName(group, step.slot());
        for (ProcessLifetime member : members) {
          events(member, AgentEvent.Kind.ACTIVATING).stream()
              .filter(start -> start.slot() == step.slot() && start.epoch() > step.epoch())
              .findFirst()
              .flatMap(start ->
                  RunsOnce.checkStop(
                      slot, instant(holder, step), end, instant(member, start), toleranceNanos))
              .ifPresent(violations::add);
        }
      }
    }
    return violations;
  }

  private static List<AgentEvent> events(ProcessLifetime process, AgentEvent.Kind kind) {
    return process.events().stream().filter(event -> event.kind() == kind).toList();
  }

  private static RunsOnce.Period instant(ProcessLifetime process, AgentEvent event) {
    return new RunsOnce.Period(process.member(), event.epoch(), event.nanos(), event.nanos());
  }
}
