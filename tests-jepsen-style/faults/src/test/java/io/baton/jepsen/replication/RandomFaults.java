package io.baton.jepsen.replication;

import io.baton.jepsen.replication.RandomFault.Effect;
import io.baton.jepsen.replication.RandomFault.Injected;
import io.baton.jepsen.replication.RandomFault.Victim;
import io.baton.jepsen.server.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Rounds of random faults. A round has up to three waves of one or two overlapping faults. A wave
 * does not wait for the recovery from the previous one, so it also hits promotions, rewinds and
 * restarts. The seed reproduces the faults, but not the timing of the processes.
 */
final class RandomFaults implements Fault.Procedure {
  private static final Duration LONG = FailoverManager.TTL.plusSeconds(8);
  private static final Duration SHORT = Duration.ofSeconds(6);

  @FunctionalInterface
  interface Round {
    void run() throws IOException, InterruptedException;
  }

  private final FaultDeck deck;
  private final Random random;
  private final List<RandomFault> round = new ArrayList<>();
  private int waves;

  RandomFaults(List<RandomFault> faults, Random random) {
    this.deck = new FaultDeck(faults, random);
    this.random = random;
  }

  /** Runs rounds for that long, and until each fault has taken effect. */
  void repeat(Duration length, Round oneRound) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (System.nanoTime() - start < length.toNanos() || !deck.allTookEffect()) {
      oneRound.run();
    }
  }

  @Override
  public Observation run(DatabaseCluster cluster, Server primary, Server replica)
      throws InterruptedException {
    round.clear();
    waves = 1 + random.nextInt(3);
    runWave(cluster);
    for (int more = waves - 1; more > 0; more--) {
      sleepUpTo(SHORT);
      runWave(cluster);
    }
    return Observation.NONE;
  }

  private void runWave(DatabaseCluster cluster) throws InterruptedException {
    Map<RandomFault, Injected> wave = new LinkedHashMap<>();
    try {
      for (int faults = 1 + random.nextInt(2); faults > 0; faults--) {
        Optional<RandomFault> next =
            round.isEmpty() ? Optional.of(deck.drawFirst()) : deck.draw(this::mayJoinRound);
        if (next.isEmpty()) {
          break;
        }
        RandomFault fault = next.get();
        Server victim = pickVictim(cluster, fault.victim());
        cluster.note(fault + " on " + victim.machine());
        round.add(fault);
        wave.put(fault, fault.injection().inject(victim));
        sleepUpTo(fault.effect() == Effect.BRIEF ? SHORT : LONG);
      }
    } finally {
      cluster.note("repairing");
      wave.values().forEach(injected -> injected.repair().repair());
    }
    for (Map.Entry<RandomFault, Injected> entry : wave.entrySet()) {
      deck.record(entry.getKey(), entry.getValue().completion().await());
    }
  }

  private boolean mayJoinRound(RandomFault fault) {
    return fault.effect() != Effect.DISCARDS_COPY
        || round.stream().noneMatch(earlier -> earlier.effect() == Effect.DISCARDS_COPY);
  }

  /** The primary is the node of the latest commit. ANY picks it two times out of three. */
  private Server pickVictim(DatabaseCluster cluster, Victim victim) {
    List<Commit> commits = cluster.writer.history().commits();
    String primary = commits.get(commits.size() - 1).node();
    boolean hitPrimary = victim == Victim.ANY ? random.nextInt(3) > 0 : victim == Victim.PRIMARY;
    List<Server> choices =
        cluster.nodes.stream()
            .filter(node -> node.machine().name().equals(primary) == hitPrimary)
            .toList();
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns whether a fault of the latest round may have hit just after a rewind or a clone. */
  boolean mayHaveFollowedARepair() {
    return waves > 1
        || (round.size() > 1 && round.stream().anyMatch(each -> each.effect() != Effect.LASTING));
  }

  /** Returns the faults of the latest round. */
  String latestRound() {
    return round.toString();
  }

  String summary() {
    return deck.summary();
  }

  private void sleepUpTo(Duration limit) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(random.nextLong(limit.toMillis()));
  }
}
