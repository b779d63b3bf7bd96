package io.baton.jepsen.trials.member;

import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.Await;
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
    public void changed(GroupSnapshot picture) {
      boolean active = picture.actives().values().stream().anyMatch(a -> a.member().equals(member));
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

  private static TrialResult crash(TrialCluster stage) throws InterruptedException {
    TrialMember victim = stage.active();
    Departure departure = new Departure(victim);
    GroupWatch watch =
        GroupWatch.builder()
            .endpoints(stage.cluster().endpoints().toArray(String[]::new))
            .group(TrialCluster.GROUP)
            .listener(departure)
            .open();
    try {
      Await.until(
          "the watch to report the active member", TrialCluster.PATIENCE, departure::isSeen);
      UnaffectedMembers others = allBut(stage, victim);
      long killed = victim.kill9();
      long gone =
          Await.value(
              "the watch to report that the member is no longer active",
              TrialCluster.PATIENCE,
              departure::at);
      return finding(stage, gone - killed, others);
    } finally {
      watch.close();
    }
  }

  // ------------------------------------------------------------------ drain

  private static TrialResult drain(TrialCluster stage) throws InterruptedException {
    TrialMember drained = stage.active();
    UnaffectedMembers others = allBut(stage, drained);
    DrainRequest what = TrialOperator.member(drained);
    Runnable undrain = stage.operator().undrain(what);
    int position = drained.process().position();
    Runnable drain = stage.operator().drain(what);
    long asked = System.nanoTime();
    drain.run();
    try {
      AgentEvent told = drained.process().await(Kind.PASSIVATING, TrialCluster.PATIENCE, position);
      return finding(stage, told.nanos() - asked, others);
    } finally {
      undrain.run();
    }
  }

  private static TrialResult undrain(TrialCluster stage) throws InterruptedException {
    TrialMember drained = stage.active();
    UnaffectedMembers others = allBut(stage, drained);
    DrainRequest what = TrialOperator.member(drained);
    stage.operator().drain(what).run();
    Await.until(
        "the drained member's lease to end",
        TrialCluster.PATIENCE,
        () ->
            stage.group().getLeasesList().stream()
                .noneMatch(lease -> lease.getMember().equals(drained.id())));
    Runnable undrain = stage.operator().undrain(what);
    int position = drained.process().position();
    long asked = System.nanoTime();
    undrain.run();
    AgentEvent told = drained.process().await(Kind.ACTIVATING, TrialCluster.PATIENCE, position);
    return finding(stage, told.nanos() - asked, others);
  }

  private static UnaffectedMembers allBut(TrialCluster stage, TrialMember one) {
    return new UnaffectedMembers(stage.members().stream().filter(m -> m != one).toList());
  }

  private static TrialResult finding(TrialCluster stage, long nanos, UnaffectedMembers others) {
    List<String> broken = new ArrayList<>(stage.broken());
    broken.addAll(others.disturbed());
    return TrialResult.of(nanos, "", broken);
  }
}
