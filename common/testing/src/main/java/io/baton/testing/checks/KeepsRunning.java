package io.baton.testing.checks;

import java.util.Optional;
import java.util.Set;

/**
 * Checks that the work is not stopped needlessly: a healthy holder keeps its role while it reaches
 * a coordinator that reaches a running majority (guarantee 5).
 */
public final class KeepsRunning {
  /**
   * A circumstance in which a holder may lose its role. "When a healthy holder loses its lease" in
   * {@code docs/reference/timing.md} has each.
   */
  public enum Exemption {
    UNHEALTHY_HOLDER(false),
    NO_PATH_TO_A_MAJORITY(false),

    /** The agent cannot tell a working leader that another of its roles has failed. */
    UNREPORTED_FAILURE(false),

    /** Every majority that the holder reaches has a member that has restarted or is restoring. */
    STALL_WITH_RESTARTS(true),
    STALL_WITH_VOTER_CHANGE(true),
    STALL_WITH_TTL_CHANGE(true),
    STALL_WITH_REVOCATION(true),
    STALL_WITH_UNANSWERED_JOIN(true),
    STALL_OF_MAX_TTL(true),

    /** The test's own machine gave a process that was needed too little CPU time. */
    STARVED_BY_THE_MACHINE(false);

    private final boolean needsStall;

    Exemption(boolean needsStall) {
      this.needsStall = needsStall;
    }
  }

  private KeepsRunning() {}

  /**
   * Returns the first exemption that excuses a lost role. If there is none, the loss is a
   * violation.
   *
   * @param observed the circumstances that the injected faults and commands have caused
   * @param stalled whether a fault may have held up the holder's renewals
   */
  public static Optional<Exemption> findExemption(Set<Exemption> observed, boolean stalled) {
    return observed.stream().filter(each -> stalled || !each.needsStall).sorted().findFirst();
  }
}
