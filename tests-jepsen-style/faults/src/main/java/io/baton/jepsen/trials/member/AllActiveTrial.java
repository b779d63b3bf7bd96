package io.baton.jepsen.trials.member;

import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialOperator;
import io.baton.jepsen.trials.TrialResult;
import io.baton.jepsen.trials.UnaffectedMembers;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Kills, drains or undrains one member of an all-active group of four. The other members must stay
 * active.
 */
public final class AllActiveTrial {
  private static final Duration TTL = Duration.ofSeconds(2);
  private static final GroupSpec SPEC =
      GroupSpec.newBuilder().setMode(Mode.MODE_ALL_ACTIVE).setMinActive(2).build();

  private AllActiveTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        new ClusterSetup(Optional.of(TTL), SPEC, 4, false),
        List.of(
            new TimedExperiment.Variant(
                "all-active, crash: from kill -9 of a member until a group watch reports it",
                CrashTrial::bounds,
                AllActiveTrial::crash),
            SwitchoverTrial.variant(
                "all-active, drain: from the command to onPassive", AllActiveTrial::drain),
            SwitchoverTrial.variant(
                "all-active, undrain: from the command to onActive", AllActiveTrial::undrain)));
  }

  // ------------------------------------------------------------------ crash

  /**
   * Records when a group watch, such as a request router would use, stops reporting a member as
   * active.
   */
  private static final class Departure implements GroupListener {
    private final String member;
    private volatile boolean seen;
    private volatile long nanos;

    Departure(TrialMember member) {
      this.member = member.id();
    }

    @Override
    public void changed(GroupSnapshot snapshot) {
      boolean active =
          snapshot.actives().values().stream().anyMatch(a -> a.member().equals(member));
      if (seen && !active && nanos == 0) {
        nanos = System.nanoTime();
      }
      seen |= active;
    }

    boolean isSeen() {
      return seen;
    }

    Optional<Long> at() {
      return nanos == 0 ? Optional.empty() : Optional.of(nanos);
    }
  }

  private static TrialResult crash(TrialCluster trialCluster) throws InterruptedException {
    TrialMember victim = trialCluster.active();
    Departure departure = new Departure(victim);
    GroupWatch watch =
        GroupWatch.builder()
            .endpoints(trialCluster.cluster().endpoints().toArray(String[]::new))
            .group(TrialCluster.GROUP)
            .listener(departure)
            .open();
    try {
      Await.until("the watch to report the active member", TrialCluster.TIMEOUT, departure::isSeen);
      UnaffectedMembers others = allBut(trialCluster, victim);
      long killed = victim.kill9();
      long gone =
          Await.value(
              "the watch to report that the member is no longer active",
              TrialCluster.TIMEOUT,
              departure::at);
      return result(trialCluster, gone - killed, others);
    } finally {
      watch.close();
    }
  }

  // ------------------------------------------------------------------ drain

  private static TrialResult drain(TrialCluster trialCluster) throws InterruptedException {
    TrialMember drained = trialCluster.active();
    UnaffectedMembers others = allBut(trialCluster, drained);
    DrainRequest request = TrialOperator.member(drained);
    Runnable undrain = trialCluster.operator().undrain(request);
    int position = drained.process().position();
    Runnable drain = trialCluster.operator().drain(request);
    long requestedNanos = System.nanoTime();
    drain.run();
    try {
      AgentEvent event = drained.process().await(Kind.PASSIVATING, TrialCluster.TIMEOUT, position);
      return result(trialCluster, event.nanos() - requestedNanos, others);
    } finally {
      undrain.run();
    }
  }

  private static TrialResult undrain(TrialCluster trialCluster) throws InterruptedException {
    TrialMember drained = trialCluster.active();
    UnaffectedMembers others = allBut(trialCluster, drained);
    DrainRequest request = TrialOperator.member(drained);
    trialCluster.operator().drain(request).run();
    Await.until(
        "the drained member's lease to end",
        TrialCluster.TIMEOUT,
        () ->
            trialCluster.group().getLeasesList().stream()
                .noneMatch(lease -> lease.getMember().equals(drained.id())));
    Runnable undrain = trialCluster.operator().undrain(request);
    int position = drained.process().position();
    long requestedNanos = System.nanoTime();
    undrain.run();
    AgentEvent event = drained.process().await(Kind.ACTIVATING, TrialCluster.TIMEOUT, position);
    return result(trialCluster, event.nanos() - requestedNanos, others);
  }

  private static UnaffectedMembers allBut(TrialCluster trialCluster, TrialMember excluded) {
    return new UnaffectedMembers(
        trialCluster.members().stream().filter(m -> m != excluded).toList());
  }

  private static TrialResult result(
      TrialCluster trialCluster, long nanos, UnaffectedMembers others) {
    List<String> violations = new ArrayList<>(trialCluster.violations());
    violations.addAll(others.roleChanges());
    return TrialResult.of(nanos, "", violations);
  }
}
