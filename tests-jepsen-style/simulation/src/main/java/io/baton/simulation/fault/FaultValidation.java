package io.baton.simulation.fault;

import io.baton.simulation.Scenario;

/**
 * Rejects faults that a scenario does not support, because their target does not exist or because
 * they would violate the scenario's assumptions.
 */
final class FaultValidation {
  private FaultValidation() {}

  static void check(Fault fault, Scenario scenario) {
    if (!scenario.mix().kinds().contains(fault.kind())) {
      throw new IllegalArgumentException(
          "the scenario does not support the fault " + fault.kind().keyword());
    }
    if (!hasValidTarget(fault, scenario)) {
      throw new IllegalArgumentException(
          "invalid target for " + fault.kind().keyword() + " in this scenario: " + fault.target());
    }
  }

  private static boolean hasValidTarget(Fault fault, Scenario scenario) {
    return switch (fault.kind().targetType()) {
      case NONE, PROCESS, COORDINATOR, COORDINATORS, AGENT, SINGLE_LINK ->
          fault.kind().targets(scenario).contains(fault.target());
      case PEER_LINK, AGENT_LINK -> isLink(fault.target().split("[->]", -1), fault, scenario);
    };
  }

  private static boolean isLink(String[] ends, Fault fault, Scenario scenario) {
    if (ends.length != 2) {
      return false;
    }
    boolean toCoordinator = isCoordinator(ends[1], scenario);
    return fault.kind().targetType() == Fault.TargetType.PEER_LINK
        ? isCoordinator(ends[0], scenario) && toCoordinator
        : isAgent(ends[toCoordinator ? 0 : 1], scenario)
            && isCoordinator(ends[toCoordinator ? 1 : 0], scenario);
  }

  private static boolean isCoordinator(String end, Scenario scenario) {
    return end.equals("*") || Fault.Kind.STALL.targets(scenario).contains(end);
  }

  private static boolean isAgent(String end, Scenario scenario) {
    return end.equals("agents") || Fault.Kind.RESET.targets(scenario).contains(end);
  }
}
