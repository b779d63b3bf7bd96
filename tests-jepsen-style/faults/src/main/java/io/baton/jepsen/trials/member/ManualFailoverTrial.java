package io.baton.jepsen.trials.member;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialResult;
import io.baton.jepsen.trials.UnaffectedMembers;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Kills the active member of a group with manual failover. No member may take over until an
 * operator requests the failover.
 */
public final class ManualFailoverTrial {
  private static final Duration TTL = Duration.ofSeconds(2);
  private static final GroupSpec SPEC =
      GroupSpec.newBuilder()
          .setFailover(FailoverPolicy.newBuilder().setKind(FailoverKind.FAILOVER_KIND_MANUAL))
          .build();

  private ManualFailoverTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        new ClusterSetup(Optional.of(TTL), SPEC, 3, false),
        List.of(
            SwitchoverTrial.variant(
                "manual: from the operator's failover, after kill -9, to the standby's onActive",
                ManualFailoverTrial::trial)));
  }

  private static TrialResult trial(TrialCluster trialCluster) throws InterruptedException {
    List<TrialMember> standbys = trialCluster.standbys();
    UnaffectedMembers waiting = new UnaffectedMembers(standbys);
    long unused = trialCluster.active().kill9();
    Await.until(
        "the group to wait for its operator",
        TrialCluster.TIMEOUT,
        () ->
            trialCluster.group().getHeldBackList().stream()
                .anyMatch(h -> h.getRule().equals("MANUAL")));
    Runnable failover = trialCluster.operator().failover();
    List<String> violations = new ArrayList<>(waiting.roleChanges());
    long requestedNanos = System.nanoTime();
    failover.run();
    long activated = trialCluster.awaitActivation(standbys, requestedNanos);
    violations.addAll(trialCluster.violations());
    return TrialResult.of(activated - requestedNanos, "", violations);
  }
}
