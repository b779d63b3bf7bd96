package io.baton.jepsen.trials.member;

import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialResult;
import io.baton.jepsen.trials.UnaffectedMembers;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Kills or switches over one active member of a group in which three of five members are active.
 * The other active members must stay active.
 */
public final class NActiveTrial {
  private static final Duration TTL = Duration.ofSeconds(2);
  private static final GroupSpec SPEC =
      GroupSpec.newBuilder().setMode(Mode.MODE_N_ACTIVE).setSlots(3).build();

  private NActiveTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        new ClusterSetup(Optional.of(TTL), SPEC, 5, false),
        List.of(
            new TimedExperiment.Variant(
                "n-active, crash: from kill -9 of one active member to the standby's onActive",
                CrashTrial::bounds,
                NActiveTrial::crash),
            SwitchoverTrial.variant(
                "n-active, switchover: from the command to the successor's onActive",
                SwitchoverTrial::trial)));
  }

  private static TrialResult crash(TrialCluster trialCluster) throws InterruptedException {
    TrialMember victim = trialCluster.active();
    List<TrialMember> standbys = trialCluster.standbys();
    UnaffectedMembers others =
        new UnaffectedMembers(trialCluster.actives().stream().filter(m -> m != victim).toList());
    long killed = victim.kill9();
    long activated = trialCluster.awaitActivation(standbys, killed);
    List<String> violations = new ArrayList<>(trialCluster.violations());
    violations.addAll(others.roleChanges());
    return TrialResult.of(activated - killed, "", violations);
  }
}
