package io.baton.files.internal.fitness;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** How well a member can do the work, from best to worst. Its worst condition decides. */
public enum Fitness {
  /** Nothing is known against the member. */
  FIT,
  /** The member is a candidate, but ranks last. */
  UNCHECKED,
  /** The member is a candidate, but no working holder is stopped for it. */
  DOUBTFUL,
  /** The member is no candidate yet. It keeps a role that it has. */
  NOT_READY,
  /** The member yields its role to a fit one, and is otherwise the last resort. */
  FAILING,
  /** The member yields its role to a fit one, and is not even a last resort. */
  HUNG;

  public static Fitness of(Collection<Condition> conditions) {
    return worst(conditions).map(Fitness::of).orElse(FIT);
  }

  /** Returns the condition that decides. Among equals, that is the first. */
  public static Optional<Condition> worst(Collection<Condition> conditions) {
    return conditions.stream().max(Comparator.comparing(Fitness::of));
  }

  public static Fitness of(Condition condition) {
    Condition.Kind kind = condition.kind();
    return switch (condition.source()) {
      case OTHER_WORK, SILENCE, STOP -> FIT;
      case STANDBY, ROLE_REQUEST -> kind == Condition.Kind.UNCHECKED ? UNCHECKED : DOUBTFUL;
      case SERVICE, CHECK, DATA, WORK, PART_OF_WORK ->
          switch (kind) {
            case STARTING -> condition.source().needsRole() ? FIT : NOT_READY;
            case UNCHECKED -> UNCHECKED;
            case FAILING, CRASHED -> FAILING;
            case HUNG -> HUNG;
          };
    };
  }

  /** Returns whether the member's readiness is READY. */
  public boolean isReady() {
    return compareTo(NOT_READY) < 0;
  }

  /** Returns whether the member's readiness is UNHEALTHY. */
  public boolean isUnhealthy() {
    return compareTo(NOT_READY) > 0;
  }
}
