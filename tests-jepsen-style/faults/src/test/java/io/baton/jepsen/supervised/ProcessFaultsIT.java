package io.baton.jepsen.supervised;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.supervised.SupervisedGroup.Running;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No process of a daemonizing command is alive when the next instance starts. The evidence is a
 * file lock that all processes of an instance inherit, so it does not depend on Baton.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.NAMESPACES, Need.C_COMPILER})
@WithTestbed
final class ProcessFaultsIT {
  static final GroupSpec SPEC = GroupSpec.newBuilder().setTtlMillis(4_000).build();
  private static final int MAX_DELAY_MILLIS = 1_000;

  /** Longer than the TTL. */
  private static final int MAX_STALL_MILLIS = 6_000;

  /**
   * Long enough for a survivor to notice the first fault and to be in the middle of its reaction.
   */
  private static final int MAX_GAP_MILLIS = 400;

  private static final Plan CUT_OFF = new Plan(List.of(), 0);

  /**
   * By then the supervisor has cleaned up after its guard, but the new guard is not running yet.
   */
  private static final Plan FROZEN_WHILE_REPLACING_THE_GUARD =
      new Plan(List.of(ProcessFault.GUARD_KILLED, ProcessFault.SUPERVISOR_FROZEN), 250);

  /** The faults of one trial, in order, and the time between them. No faults means a cut-off. */
  private record Plan(List<ProcessFault> faults, int gapMillis) {}

  private final Random random = new Random(Seed.get());

  /**
   * Kills or freezes one or two of command, supervisor and guard, or cuts the member off, in four
   * groups at once. Frozen processes stay frozen until another instance has started, so that every
   * trial tests for an overlap. The system property {@code faults} sets the number of trials.
   */
  @ParameterizedTest
  @EnumSource
  void twoInstancesNeverOverlap(ContainmentOption level, Testbed testbed) throws Exception {
    testbed.startCluster(3);
    Queue<Plan> plans = plan(level, Integer.getInteger("faults", 60));
    List<Callable<SupervisedGroup>> tasks = new ArrayList<>();
    for (CommandShape shape : List.of(CommandShape.LEAVES_DAEMON, CommandShape.DAEMONIZES)) {
      for (int restarts = 0; restarts <= 1; restarts++) {
        SupervisedGroup group = createGroup(testbed, level, shape, restarts);
        // One after the other: sixteen JVMs that start at once can starve the coordinators.
        group.awaitActiveAndStandby();
        tasks.add(() -> {
          for (Plan plan = plans.poll(); plan != null; plan = plans.poll()) {
            runTrial(group, plan);
          }
          return group;
        });
      }
    }

    assertThat(Concurrently.run(tasks)).flatMap(SupervisedGroup::overlaps).isEmpty();
  }

  /** The kernel's timer kills the command even if every process of its machine is frozen. */
  @ParameterizedTest
  @EnumSource
  void aFrozenMachineCausesNoOverlapAndStalledCoordinatorsStopNothing(
      ContainmentOption level, Testbed testbed) throws Exception {
    List<Machine> coordinators =
        Stream.of("n1", "n2", "n3").map(name -> testbed.machine(name).withShim()).toList();
    testbed.startCluster(3);
    SupervisedGroup group = createGroup(testbed, level, CommandShape.LEAVES_DAEMON, 0);

    for (int i = 0; i < Integer.getInteger("faults", 2); i++) {
      Running running = group.awaitRunning();
      FaultRepair thaw = group.machine(running).freeze();
      group.awaitNext(running.instance());
      thaw.repair();
      group.awaitActiveAndStandby();
      if (i % 2 == 0) {
        Running holder = group.awaitRunning();
        FaultRepair stall = FaultRepair.all(coordinators.stream().map(Machine::stallDisk).toList());
        TimeUnit.MILLISECONDS.sleep(i == 0 ? MAX_STALL_MILLIS : random.nextInt(MAX_STALL_MILLIS));
        stall.repair();
        // The lease must not expire when the disks are back either.
        TimeUnit.MILLISECONDS.sleep(SPEC.getTtlMillis());
        assertThat(group.awaitRunning().command()).isEqualTo(holder.command());
      }
    }

    group.awaitActiveAndStandby();
    assertThat(group.overlaps()).isEmpty();
  }

  /** Goes through all combinations in random order before it repeats one. */
  private Queue<Plan> plan(ContainmentOption level, int trials) {
    List<Plan> plans = new ArrayList<>();
    while (plans.size() < trials) {
      List<Plan> round = new ArrayList<>(List.of(CUT_OFF));
      ProcessFault.combinations(level).forEach(faults -> round.add(randomPlan(faults)));
      if (level == ContainmentOption.SUBREAPER) {
        round.add(FROZEN_WHILE_REPLACING_THE_GUARD);
      }
      Collections.shuffle(round, random);
      plans.addAll(round);
    }
    return new ConcurrentLinkedQueue<>(plans.subList(0, trials));
  }

  private Plan randomPlan(List<ProcessFault> combination) {
    List<ProcessFault> faults = new ArrayList<>(combination);
    Collections.shuffle(faults, random);
    return new Plan(faults, random.nextBoolean() ? 0 : random.nextInt(MAX_GAP_MILLIS));
  }

  static SupervisedGroup createGroup(
      Testbed testbed, ContainmentOption level, CommandShape shape, int restarts)
      throws IOException {
    String name = shape.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + restarts;
    return new SupervisedGroup(
        testbed,
        ClusterPlan.of(1).home(),
        testbed.createGroup(name, SPEC),
        shape,
        level.option(),
        "--restarts=" + restarts,
        "--restart-window=1s",
        "--stop-grace=1s");
  }

  private void runTrial(SupervisedGroup group, Plan plan) throws InterruptedException {
    group.awaitActiveAndStandby();
    TimeUnit.MILLISECONDS.sleep(random.nextInt(MAX_DELAY_MILLIS));
    Running running = group.awaitRunning();
    System.out.printf("%tT %s: %s%n", System.currentTimeMillis(), group.machine(running), plan);
    if (plan.equals(CUT_OFF)) {
      FaultRepair reconnect = group.machine(running).isolate();
      group.awaitNext(running.instance());
      reconnect.repair();
    } else {
      inject(group, running, plan.faults(), plan.gapMillis());
    }
    // A process that was thawed must not start the command beside the successor either.
    group.awaitActiveAndStandby();
    assertThat(group.overlaps())
        .as("the overlaps in %s after %s", group.group().name(), plan)
        .isEmpty();
  }

  private static void inject(
      SupervisedGroup group, Running running, List<ProcessFault> faults, int gapMillis)
      throws InterruptedException {
    try {
      faults.get(0).inject(running);
      if (faults.size() > 1) {
        TimeUnit.MILLISECONDS.sleep(gapMillis);
        faults.get(1).inject(running);
      }
      if (faults.stream().noneMatch(ProcessFault::endsInstance)) {
        group.group().switchoverTo(MemberPair.other(running.instance().member()));
      }
      group.awaitNext(running.instance());
    } finally {
      Signals.send("CONT", faults.stream().map(fault -> fault.process(running)).toList());
    }
  }
}
