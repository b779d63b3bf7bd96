package io.baton.jepsen.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.supervised.Concurrently;
import io.baton.jepsen.supervised.ProcessFault.Effect;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real programs on the local API go through random faults. By their own output, work never
 * overlaps, no due time runs twice, and work resumes after each fault.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.NAMESPACES, Need.PYTHON_SERVICES, Need.NODE, Need.GO, Need.REDIS})
@WithTestbed
final class RandomFaultsIT {
  private static final int FAULTS_PER_ROUND = MemberFault.values().length + Effect.values().length;
  private static final int MAX_DELAY_MILLIS = 2_000;

  /**
   * In each round, the programs go through every {@link MemberFault} side by side, each in its own
   * random order, and then through both kinds of coordinator outage together. The system property
   * {@code faults} sets the number of faults per program, which is one round by default.
   */
  @Test
  void workNeverOverlapsAndAlwaysResumes(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(1);
    List<ProgramGroup> groups = new ArrayList<>();
    for (Program program : Program.selected()) {
      groups.add(new ProgramGroup(testbed, program));
    }
    // One after the other: twenty JVMs that start at once can starve the coordinator.
    for (ProgramGroup group : groups) {
      group.awaitWork();
    }
    Random random = new Random(Seed.get());

    for (int left = Integer.getInteger("faults", FAULTS_PER_ROUND);
        left > 0;
        left -= FAULTS_PER_ROUND) {
      List<Callable<ProgramGroup>> rounds = new ArrayList<>();
      for (ProgramGroup group : groups) {
        rounds.add(round(testbed, group, left, new Random(random.nextLong())));
      }
      Concurrently.run(rounds);
      if (left >= FAULTS_PER_ROUND) {
        for (Effect effect : Effect.values()) {
          CoordinatorOutage.run(cluster, effect, groups);
        }
      }
    }

    for (ProgramGroup group : groups) {
      group.assertNoViolations();
      System.out.printf("%s: %d lines%n", group.group().name(), group.log().lines().size());
    }
  }

  private static Callable<ProgramGroup> round(
      Testbed testbed, ProgramGroup group, int limit, Random random) {
    List<MemberFault> faults = new ArrayList<>(List.of(MemberFault.values()));
    Collections.shuffle(faults, random);
    return () -> {
      for (MemberFault fault : faults.subList(0, Math.min(limit, faults.size()))) {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(MAX_DELAY_MILLIS));
        fault.run(testbed, group);
      }
      return group;
    };
  }

  /** Shows that the output of every program can reveal a violation. */
  @Test
  void localModeOnBothMembersIsCaught(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    for (Program program : Program.selected()) {
      ProgramGroup group = new ProgramGroup(testbed, program).inLocalMode();
      group.awaitWork();

      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() ->
              assertThat(WorkChecker.violations(group.log().lines()))
                  .anyMatch(violation -> violation.startsWith("overlap"))
                  .anyMatch(violation -> violation.startsWith("repeated due time")));
      group.kill();
    }
  }
}
