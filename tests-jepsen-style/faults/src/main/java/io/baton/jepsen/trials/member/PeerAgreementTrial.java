package io.baton.jepsen.trials.member;

import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Kills the active member of a {@code hold-if-peers-agree} group while the coordinators are
 * healthy. The member requested all of its peers' promises before it died, so they have expired by
 * the time that its lease expires, unless the TTL is shorter than a promise.
 */
public final class PeerAgreementTrial {
  private static final Duration TTL = Duration.ofSeconds(3);

  /** The duration of a peer's promise: 2 s on the slowest clock that the drift bound allows. */
  private static final long PROMISE_MILLIS = 2_020;

  private static final GroupSpec SPEC =
      GroupSpec.newBuilder()
          .setFailover(
              FailoverPolicy.newBuilder()
                  .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE))
          .build();

  private PeerAgreementTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        new ClusterSetup(Optional.of(TTL), SPEC, 3, false),
        List.of(
            new TimedExperiment.Variant(
                "hold-if-peers-agree, crash: from kill -9 of the active member to the standby's"
                    + " onActive",
                PeerAgreementTrial::bounds,
                CrashTrial::trial)));
  }

  private static TimeBounds bounds(long ttlMillis) {
    return new TimeBounds(
        CrashTrial.bounds(ttlMillis).medianWaitMillis(),
        CrashTrial.bounds(Math.max(ttlMillis, PROMISE_MILLIS)).maximumWaitMillis(),
        1);
  }
}
