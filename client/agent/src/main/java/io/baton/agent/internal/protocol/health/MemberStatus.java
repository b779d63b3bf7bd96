package io.baton.agent.internal.protocol.health;

import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the protocol core knows about a member, for its probes and its log. It outlasts the
 * connection and the membership, so that an outage of the coordinators changes no probe.
 *
 * @param ownFitness the fitness apart from a pause after a failure or a resignation, which must not
 *     make an orchestrator act
 * @param standing the latest judgment of the coordinators, or null before the first assignment
 * @param lastFailure the latest failure, unless a start has succeeded since
 * @param setBack whether a start has not succeeded yet, and its work has not run throughout
 */
public record MemberStatus(
    HealthReport health,
    Fitness ownFitness,
    @Nullable Standing standing,
    TrackRecord record,
    String lastFailure,
    boolean drained,
    boolean setBack) {
  public static final MemberStatus LEFT =
      of(new Condition(Source.SERVICE, Kind.STARTING, "the agent has left the group"));

  public static MemberStatus of(Condition... conditions) {
    return new MemberStatus(
        HealthReport.of(conditions),
        Fitness.of(List.of(conditions)),
        null,
        TrackRecord.NEW,
        "",
        false,
        false);
  }

  /** Returns why the member is not active or has failed to be, or an empty string. */
  public String problem() {
    if (!health.fitness().isReady()) {
      return health.reason();
    }
    return lastFailure.isEmpty() && drained ? "drained" : lastFailure;
  }

  /** Returns whether the {@link #problem} is not part of a normal startup or drain. */
  public boolean isProblemUnexpected() {
    return health.fitness().isReady() ? !lastFailure.isEmpty() : health.fitness().isUnhealthy();
  }
}
