package io.baton.jepsen.members;

import static io.baton.jepsen.members.Timings.UNBOUNDED;

import io.baton.jepsen.members.Timings.Bounds;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Times each {@link Scenario} and {@link WitnessFault}. All processes share one machine, so add
 * your round-trip times to the results. The options are {@code -Dscenarios=REGEX}, {@code
 * -Drepetitions=N} and {@code -DttlMillis=N}; losing the leader needs at least the safe TTL.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.MEMBERS)
@Isolated
@WithTestbed
final class FailoverBenchmark {
  private static final int REPETITIONS = Integer.getInteger("repetitions", 15);

  /** The first handovers of a JVM take two to four times as long, because they are interpreted. */
  private static final int WARM_UPS = 10;

  /** The range of the default {@code timing.election-timeout}. */
  private static final double MIN_ELECTION_MILLIS = 300;

  private static final double MAX_ELECTION_MILLIS = 600;

  /** The duration of a peer's promise: 2 s on the slowest clock that the drift bound allows. */
  private static final double PROMISE_MILLIS = 2_020;

  /** The service's loop may stall for 3 s, and two of the agent's checks follow within 1.5 s. */
  private static final double STALL_MILLIS = 4_500;

  private static final Bounds HANDOVER = new Bounds(0, UNBOUNDED, 1);

  static Stream<Scenario> scenarios() {
    return Stream.of(Scenario.values())
        .filter(scenario -> scenario.name().matches(System.getProperty("scenarios", ".*")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scenarios")
  void aScenarioTakesLittleMoreThanItsSettingsImply(Scenario scenario, Testbed testbed)
      throws Exception {
    testbed.startCluster(3);
    long ttl = Long.getLong("ttlMillis", testbed.operator().status().getSafeTtlMillis());
    MemberGroup group =
        new MemberGroup(testbed, "service", scenario.layout, Duration.ofMillis(ttl));
    Bounds bounds = bounds(scenario, ttl);
    boolean warmUp = bounds.equals(HANDOVER) || scenario == Scenario.SHARDS_DRAIN;
    try (Timings discarded = new Timings(testbed.operator());
        Timings timings = new Timings(testbed.operator())) {
      for (int i = warmUp ? -WARM_UPS : 0; i < REPETITIONS; i++) {
        group.recover();
        (i < 0 ? discarded : timings).measure(() -> scenario.run(group));
      }
      timings.assertWithin(scenario + " with a TTL of " + ttl + " ms", bounds);
    }
  }

  private static Bounds bounds(Scenario scenario, long ttl) {
    // A drained member's sixteen slots move in consecutive waves.
    int waves = (int) GroupLayout.SHARDED.share(0) / GroupLayout.MAX_MOVES;
    return switch (scenario) {
      case SWITCHOVER,
          DRAIN_MEMBER,
          DRAIN_HOST,
          FAILED_CHECK,
          MANUAL_FAILOVER,
          N_ACTIVE_SWITCHOVER,
          ALL_ACTIVE_DRAIN,
          ALL_ACTIVE_UNDRAIN ->
          HANDOVER;
      // The tenth covers clock drift and the expiry checks. A wait for a second TTL fails.
      case CRASH, N_ACTIVE_CRASH, ALL_ACTIVE_CRASH -> new Bounds(1.1 * ttl, 1.5 * ttl, 1);
      case PEERS_AGREE_CRASH ->
          new Bounds(1.1 * ttl, 1.5 * Math.max((double) ttl, PROMISE_MILLIS), 1);
      case SHARDS_CRASH -> new Bounds(UNBOUNDED, 1.5 * ttl, 1);
      case SHARDS_DRAIN ->
          new Bounds((double) waves * MemberGroup.ON_PASSIVE_MILLIS, UNBOUNDED, waves);
      case CRASH_WITH_LEADER -> new Bounds(ttl + MAX_ELECTION_MILLIS, UNBOUNDED, 1);
      case CRASH_BEFORE_LEADER -> new Bounds(UNBOUNDED, ttl + MIN_ELECTION_MILLIS, 1);
      case LEADER_CRASH -> new Bounds(2 * MAX_ELECTION_MILLIS, UNBOUNDED, 1);
      case STALLED_LOOP -> new Bounds(UNBOUNDED, STALL_MILLIS, 1);
      case FREEZE, LEADER_FREEZE -> new Bounds(UNBOUNDED, UNBOUNDED, 1);
    };
  }

  /** There is no warm-up, because most successors of a crash are active for the first time. */
  @ParameterizedTest(name = "TLS: {0}")
  @ValueSource(booleans = {false, true})
  @Requires(Need.NAMESPACES)
  void aWitnessedCrashDoesNotWaitForTheTtl(boolean tls, Testbed testbed) throws Exception {
    long ttl = Long.getLong("ttlMillis", 2_000);
    WitnessedPair pair = WitnessedPair.start(testbed, 3, tls, Duration.ofMillis(ttl));
    Random random = new Random(Seed.get());
    try (Timings quick = new Timings(testbed.operator());
        Timings others = new Timings(testbed.operator())) {
      for (WitnessFault fault : WitnessFault.draw(Math.max(20, 4 * REPETITIONS), random)) {
        pair.recover(random);
        (fault.isQuick() ? quick : others).measure(() -> pair.run(fault));
      }
      quick.assertWithin("witnessed crashes", new Bounds(0, ttl / 4.0, 1));
      others.assertWithin("other faults", new Bounds(UNBOUNDED, 1.5 * ttl, 1));
    }
  }
}
