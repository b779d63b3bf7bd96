package io.baton.spring.internal;

import io.baton.agent.Agent;
import java.util.function.Supplier;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/**
 * Makes Actuator's readiness probe wait for a rollout's trial. The application's own readiness
 * state is left alone: the member's candidacy follows that state, and only a candidate gets a
 * trial.
 */
public final class RolloutReadiness {
  private static final ThreadLocal<Boolean> IGNORED = new ThreadLocal<>();

  private RolloutReadiness() {}

  /** Returns the state that the probe reports. */
  public static AvailabilityState of(AvailabilityState application, Supplier<Agent> agent) {
    return application == ReadinessState.ACCEPTING_TRAFFIC
            && IGNORED.get() == null
            && agent.get().isRolloutBlocked()
        ? ReadinessState.REFUSING_TRAFFIC
        : application;
  }

  /** Reads health without the rollout, so that {@code baton.follow-health} may name readiness. */
  public static <T> T ignoring(Supplier<T> health) {
    IGNORED.set(true);
    try {
      return health.get();
    } finally {
      IGNORED.remove();
    }
  }
}
