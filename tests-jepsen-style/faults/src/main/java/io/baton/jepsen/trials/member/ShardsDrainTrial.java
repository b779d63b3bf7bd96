package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.HandoverOrderCheck;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialOperator;
import io.baton.jepsen.trials.TrialResult;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Drains one of four members that share 64 slots. Only its slots may move, four at a time. After
 * the undrain, it must not get back more than its share.
 */
public final class ShardsDrainTrial {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final int MEMBERS = 4;
  private static final int SLOTS = 64;
  private static final int SHARE = SLOTS / MEMBERS;
  private static final int MAX_MOVES = 4;

  /**
   * The number of consecutive switchovers that a drain takes. Each move is a switchover, and counts
   * against the limit on concurrent moves until the new holder reports that it is active.
   */
  private static final int WAVES = SHARE / MAX_MOVES;

  private static final TimeBounds BOUNDS =
      TimeBounds.median(WAVES * TrialCluster.ON_PASSIVE_MILLIS).withHandovers(WAVES);

  private static final GroupSpec SPEC =
      GroupSpec.newBuilder()
          .setMode(Mode.MODE_SHARDED)
          .setSlots(SLOTS)
          .setMaxMoves(MAX_MOVES)
          .build();

  private ShardsDrainTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        new ClusterSetup(Optional.of(TTL), SPEC, MEMBERS, true),
        List.of(
            new TimedExperiment.Variant(
                "shards, drain of a member: from the command to onAssigned of its last slot",
                ttl -> BOUNDS,
                SwitchoverTrial.WARM_UPS,
                ShardsDrainTrial::trial)));
  }

  private static TrialResult trial(TrialCluster trialCluster) throws InterruptedException {
    TrialMember drained = trialCluster.active();
    List<TrialMember> others = trialCluster.members().stream().filter(m -> m != drained).toList();
    Map<Integer, String> before = owners(trialCluster.members());
    Set<Integer> drainedSlots = drained.process().serving().keySet();
    DrainRequest request = TrialOperator.member(drained);
    Runnable undrain = trialCluster.operator().undrain(request);
    Runnable drain = trialCluster.operator().drain(request);

    List<String> violations = new ArrayList<>();
    long requestedNanos = System.nanoTime();
    drain.run();
    Map<Integer, String> without;
    long served;
    try {
      Await.until(
          "every slot to be served by another member",
          TrialCluster.TIMEOUT,
          () -> owners(others).size() == SLOTS);
      served = lastAssigned(others, requestedNanos);
      without = owners(trialCluster.members());
      if (!moved(before, without).equals(drainedSlots)) {
        violations.add(
            "slots %s moved, but %s had %s"
                .formatted(moved(before, without), drained.id(), drainedSlots));
      }
    } finally {
      undrain.run();
    }

    trialCluster.restartAndAwaitRecovery();
    int back = moved(without, owners(trialCluster.members())).size();
    if (back > SHARE) {
      violations.add("%d slots moved back for a share of %d".formatted(back, SHARE));
    }
    violations.addAll(HandoverOrderCheck.violationsIn(trialCluster.lifetimes(), requestedNanos));
    violations.addAll(trialCluster.violations());
    return TrialResult.of(
        served - requestedNanos,
        "%d slots moved, %d moved back".formatted(drainedSlots.size(), back),
        violations);
  }

  private static long lastAssigned(List<TrialMember> members, long sinceNanos) {
    return members.stream()
        .flatMap(m -> m.process().events().stream())
        .filter(e -> e.kind() == Kind.ACTIVATING && e.nanos() > sinceNanos)
        .mapToLong(AgentEvent::nanos)
        .max()
        .orElse(sinceNanos);
  }

  private static Map<Integer, String> owners(List<TrialMember> members) {
    Map<Integer, String> owners = new TreeMap<>();
    members.forEach(m -> m.process().serving().keySet().forEach(slot -> owners.put(slot, m.id())));
    return owners;
  }

  private static Set<Integer> moved(Map<Integer, String> before, Map<Integer, String> now) {
    Set<Integer> moved = new TreeSet<>();
    before.forEach(
        (slot, owner) -> {
          if (!owner.equals(now.get(slot))) {
            moved.add(slot);
          }
        });
    return moved;
  }
}
