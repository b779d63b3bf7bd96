package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.CommandBaseline;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TrialEvaluation;
import io.baton.jepsen.trials.TrialResult;
import io.baton.jepsen.trials.member.ShardMap.Owner;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Kills and restarts one of ten member processes that share 1,024 slots by three different weights.
 *
 * <p>After the kill, only that member's slots may move, and all must be served again in time. After
 * the restart, no more slots than its fair share may move. Once the group has settled, every member
 * must be within one slot of its weighted share. No slot may ever be served by two members.
 */
public final class ShardsTrial {
  private static final String GROUP = "shards";
  private static final int SLOTS = 1_024;
  private static final int MEMBERS = 10;
  private static final Duration TTL = Duration.ofSeconds(3);
  private static final long COOL_DOWN_MILLIS = 2_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final LocalCluster cluster;
  private final FencedRegister register;
  private final PrintStream out;
  private final Map<String, Integer> weights = new TreeMap<>();
  private final Map<String, AgentProcess> members = new TreeMap<>();
  private final List<ShardMap.Run> pastRuns = new ArrayList<>();

  private ShardsTrial(LocalCluster cluster, FencedRegister register, PrintStream out) {
    this.cluster = cluster;
    this.register = register;
    this.out = out;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      long ttlMillis = options.ttl().orElse(TTL).toMillis();
      try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3));
          FencedRegister register = FencedRegister.open();
          SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
        ShardsTrial shards = new ShardsTrial(cluster, register, out);
        try {
          int status = shards.run(ttlMillis, options.trials(), delayProbe);
          if (status == Experiment.FAILED) {
            cluster.keepFiles();
            out.println("logs are in " + cluster.directory());
          }
          return status;
        } finally {
          shards.members.values().forEach(AgentProcess::close);
        }
      }
    };
  }

  private int run(long ttlMillis, int trials, SchedulingDelayProbe delayProbe)
      throws InterruptedException {
    try (AdminClient adminClient = new AdminClient(cluster.endpoints())) {
      adminClient.create(
          GROUP,
          GroupSpec.newBuilder()
              .setMode(Mode.MODE_SHARDED)
              .setSlots(SLOTS)
              .setTtlMillis(ttlMillis)
              .setFailover(FailoverPolicy.newBuilder().setCoolDownMillis(COOL_DOWN_MILLIS))
              .build());
    }
    for (int i = 0; i < MEMBERS; i++) {
      weights.put("m" + i, 1 + i % 3);
      members.put("m" + i, start("m" + i));
    }
    awaitBalanced("ten members");
    out.println(
        "shards: from kill -9 of a member until all of its slots are served by others (TTL "
            + ttlMillis
            + " ms)");
    TrialEvaluation evaluation =
        new TrialEvaluation(TimeBounds.maximum(TimeBounds.MAX_FAILOVER_TTLS * ttlMillis));
    CommandBaseline baseline = new CommandBaseline(cluster);
    for (int i = 0; i < trials && !evaluation.hasViolations(); i++) {
      evaluation.addBaseline(baseline.sample());
      delayProbe.reset();
      TrialResult result = trial("m" + i % MEMBERS);
      out.println(evaluation.add(result, delayProbe.maxDelayMillis()));
    }
    evaluation.summary().forEach(out::println);
    return evaluation.exitStatus();
  }

  private AgentProcess start(String member) {
    int weight = 1 + Integer.parseInt(member.substring(1)) % 3;
    return AgentProcess.start(
        AgentProcess.Plan.onLoopback(
            AgentArguments.shards(cluster.endpoints(), GROUP, member, register.address(), weight),
            cluster.directory()));
  }

  // ------------------------------------------------------------------ one trial

  private TrialResult trial(String victim) throws InterruptedException {
    List<String> violations = new ArrayList<>();
    Map<Integer, Owner> before = owners();
    int lost = ShardMap.counts(before).getOrDefault(victim, 0);
    int weight = weights.getOrDefault(victim, 1);

    long killed = kill(victim);
    Await.until("every slot to be served again", TIMEOUT, () -> owners().size() == SLOTS);
    long served = owners().values().stream().mapToLong(Owner::sinceNanos).max().orElse(killed);
    TimeUnit.MILLISECONDS.sleep(COOL_DOWN_MILLIS);
    Map<Integer, Owner> without = awaitBalanced(victim + " killed");
    Set<Integer> moved = ShardMap.moved(before, without);
    if (moved.size() != lost) {
      violations.add("%d slots moved, but %s had %d".formatted(moved.size(), victim, lost));
    }

    weights.put(victim, weight);
    members.put(victim, start(victim));
    Map<Integer, Owner> with = awaitBalanced(victim + " restarted");
    int movedBack = ShardMap.moved(without, with).size();
    int total = weights.values().stream().mapToInt(Integer::intValue).sum();
    double share = (double) SLOTS * weight / total;
    if (movedBack > share + 1) {
      violations.add("%d slots moved for a share of %.1f".formatted(movedBack, share));
    }
    violations.addAll(ShardMap.overlaps(runs()));
    String note =
        "%s (weight %d): %d slots moved, %d on restart (share %.1f); largest imbalance %.2f"
            .formatted(victim, weight, lost, movedBack, share, ShardMap.imbalance(with, weights));
    return TrialResult.of(served - killed, note, violations);
  }

  private long kill(String victim) {
    AgentProcess process = members.remove(victim);
    weights.remove(victim);
    long now = System.nanoTime();
    if (process != null) {
      process.kill9();
      pastRuns.add(new ShardMap.Run(victim, process.events(), now));
    }
    return now;
  }

  /**
   * Blocks until all members are ready, every slot is served, and every member is within one slot
   * of its share.
   */
  private Map<Integer, Owner> awaitBalanced(String situation) throws InterruptedException {
    for (AgentProcess each : members.values()) {
      each.await(Kind.READY, TIMEOUT, 0);
    }
    Supplier<Map<Integer, Owner>> currentOwners = this::owners;
    Await.until(
        "all slots to be distributed fairly (" + situation + ")",
        TIMEOUT,
        () -> {
          Map<Integer, Owner> owners = currentOwners.get();
          return owners.size() == SLOTS && ShardMap.imbalance(owners, weights) <= 1;
        });
    return owners();
  }

  private Map<Integer, Owner> owners() {
    return ShardMap.owners(runs());
  }

  private List<ShardMap.Run> runs() {
    List<ShardMap.Run> runs = new ArrayList<>(pastRuns);
    members.forEach(
        (member, process) -> runs.add(new ShardMap.Run(member, process.events(), Long.MAX_VALUE)));
    return runs;
  }
}
