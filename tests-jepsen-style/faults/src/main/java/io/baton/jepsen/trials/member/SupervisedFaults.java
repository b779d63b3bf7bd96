package io.baton.jepsen.trials.member;

import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.supervised.CommandShape;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.jepsen.supervised.MemberPair;
import io.baton.jepsen.supervised.ProcessFault;
import io.baton.jepsen.supervised.SupervisedCluster;
import io.baton.jepsen.supervised.SupervisedGroup;
import io.baton.jepsen.supervised.SupervisedGroup.Running;
import io.baton.jepsen.trials.Concurrently;
import io.baton.jepsen.trials.Experiment;
import io.baton.proto.v1.GroupSpec;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Kills or freezes one or two of command, supervisor and guard, or cuts the member off, in several
 * groups at once. Every trial lasts until another instance has started, so that each one tests for
 * an overlap. Frozen processes stay frozen until then.
 */
final class SupervisedFaults {
  private static final int MAX_DELAY_MILLIS = 1_000;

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
  private record Plan(List<ProcessFault> faults, int gapMillis) {
    @Override
    public String toString() {
      return switch (faults.size()) {
        case 0 -> "cut off";
        case 1 -> faults.get(0).toString();
        default -> faults.get(0) + ", " + faults.get(1) + " " + gapMillis + " ms later";
      };
    }
  }

  private final SupervisedCluster cluster;
  private final ContainmentOption level;
  private final PrintStream out;
  private final Random random = new Random();
  private final Queue<Plan> plans = new ConcurrentLinkedQueue<>();
  private final AtomicInteger finished = new AtomicInteger();

  SupervisedFaults(SupervisedCluster cluster, ContainmentOption level, PrintStream out) {
    this.cluster = cluster;
    this.level = level;
    this.out = out;
  }

  /** Runs the trials, and returns the exit code. A group stops at its first failure. */
  int run(GroupSpec spec, int trials) throws InterruptedException {
    out.println(
        "one or two of command, supervisor and guard killed or frozen, or the node cut off");
    plan(trials);
    List<SupervisedGroup> groups = new ArrayList<>();
    try {
      List<Callable<Boolean>> tasks = new ArrayList<>();
      for (CommandShape shape : List.of(CommandShape.LEAVES_DAEMON, CommandShape.DAEMONIZES)) {
        for (int restarts = 0; restarts <= 1; restarts++) {
          SupervisedGroup group = createGroup(spec, shape, restarts);
          groups.add(group);
          // One after the other: sixteen JVMs that start at once can starve the coordinators.
          group.awaitActiveAndStandby();
          tasks.add(() -> runTrials(group));
        }
      }
      boolean passed = !Concurrently.run(tasks).contains(false);
      out.printf(
          "%d of %d trials ran: %s%n%n",
          finished.get(), trials, passed ? "never two instances" : "a guarantee was violated");
      return passed ? Experiment.PASSED : Experiment.FAILED;
    } catch (IllegalStateException failure) {
      failure.printStackTrace(out);
      return Experiment.FAILED;
    } finally {
      groups.forEach(SupervisedGroup::close);
    }
  }

  /** Goes through all combinations in random order before it repeats one. */
  private void plan(int trials) {
    while (plans.size() < trials) {
      List<Plan> round = new ArrayList<>();
      ProcessFault.combinations(level).forEach(faults -> round.add(randomPlan(faults)));
      round.add(CUT_OFF);
      if (level == ContainmentOption.SUBREAPER) {
        round.add(FROZEN_WHILE_REPLACING_THE_GUARD);
      }
      Collections.shuffle(round, random);
      plans.addAll(round.subList(0, Math.min(round.size(), trials - plans.size())));
    }
  }

  private Plan randomPlan(List<ProcessFault> combination) {
    List<ProcessFault> faults = new ArrayList<>(combination);
    Collections.shuffle(faults, random);
    return new Plan(faults, random.nextBoolean() ? 0 : random.nextInt(MAX_GAP_MILLIS));
  }

  private SupervisedGroup createGroup(GroupSpec spec, CommandShape shape, int restarts)
      throws InterruptedException {
    String name = shape.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-restarts-" + restarts;
    return new SupervisedGroup(
        cluster,
        name,
        spec,
        shape,
        level.option(),
        "--restarts=" + restarts,
        "--restart-window=1s",
        "--stop-grace=1s");
  }

  private boolean runTrials(SupervisedGroup group) throws InterruptedException {
    for (Plan plan = plans.poll(); plan != null; plan = plans.poll()) {
      if (!runTrial(group, plan)) {
        return false;
      }
    }
    return true;
  }

  private boolean runTrial(SupervisedGroup group, Plan plan) throws InterruptedException {
    List<String> violations = new ArrayList<>();
    try {
      group.awaitActiveAndStandby();
      TimeUnit.MILLISECONDS.sleep(random.nextInt(MAX_DELAY_MILLIS));
      if (plan.equals(CUT_OFF)) {
        cutOff(group, group.awaitRunning());
      } else {
        inject(group, group.awaitRunning(), plan.faults(), plan.gapMillis());
      }
      // A process that was thawed must not start the command beside the successor either.
      group.awaitActiveAndStandby();
    } catch (IllegalStateException timeout) {
      violations.add(String.valueOf(timeout.getMessage()));
    }
    violations.addAll(group.overlaps());
    out.printf(
        "trial %-4d %-25s %s%s%n",
        finished.incrementAndGet(),
        group.admin().name(),
        plan,
        violations.isEmpty() ? "" : "  VIOLATION: " + String.join("; ", violations));
    return violations.isEmpty();
  }

  private void cutOff(SupervisedGroup group, Running running) throws InterruptedException {
    FaultRepair repair = cluster.cutOff(group.admin().name(), running.instance().member());
    try {
      group.awaitNext(running.instance());
    } finally {
      repair.repair();
    }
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
        group.admin().switchoverTo(MemberPair.other(running.instance().member()));
      }
      group.awaitNext(running.instance());
    } finally {
      Signals.send("CONT", faults.stream().map(fault -> fault.process(running)).toList());
    }
  }
}
