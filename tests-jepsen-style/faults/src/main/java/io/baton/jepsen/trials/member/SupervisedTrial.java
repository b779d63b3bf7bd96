package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.supervised.CommandInstance;
import io.baton.jepsen.supervised.CommandShape;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.jepsen.supervised.SupervisedCluster;
import io.baton.jepsen.supervised.SupervisedGroup;
import io.baton.jepsen.supervised.SupervisedGroup.Running;
import io.baton.jepsen.trials.CommandBaseline;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TrialEvaluation;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.jepsen.trials.TrialResult;
import io.baton.proto.v1.GroupSpec;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * A command under {@code baton run} on two nodes, at one containment level. Measures how soon a
 * successor starts, and then runs the {@link SupervisedFaults}. Two instances must never be alive
 * at once.
 */
public record SupervisedTrial(ContainmentOption level) implements Experiment {
  private static final Duration TTL = Duration.ofSeconds(4);

  /**
   * The allowance for a takeover, in handovers. The supervisors also have to clean up the old
   * instance, and to start the new one.
   */
  private static final int HANDOVERS = 3;

  private static final int FAULTS_PER_TRIAL = 10;
  private static final int MAX_STALL_MILLIS = 6_000;

  private interface Trial {
    /** Injects a fault, and returns the measured time. */
    Duration on(SupervisedGroup group, Running running) throws InterruptedException;
  }

  private record Variant(String title, TimeBounds bounds, int trials, Trial trial) {}

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    long ttlMillis = options.ttl().orElse(TTL).toMillis();
    GroupSpec spec = GroupSpec.newBuilder().setTtlMillis(ttlMillis).build();
    out.printf("containment: %s, TTL %d ms%n%n", level, ttlMillis);
    try (SupervisedCluster cluster = SupervisedCluster.open()) {
      if (!cluster.canStall()) {
        out.println("skipped: disk stalls need a C compiler: apt install gcc libc6-dev");
      }
      int worst = runOneAtATime(cluster, spec, options.trials(), out);
      SupervisedFaults faults = new SupervisedFaults(cluster, level, out);
      worst = Experiment.worse(worst, faults.run(spec, options.trials() * FAULTS_PER_TRIAL));
      if (worst == FAILED) {
        cluster.keepFiles();
        out.println("logs are in " + cluster.directory());
      }
      return worst;
    }
  }

  /** These trials measure times or stall the whole cluster, so nothing else runs meanwhile. */
  private int runOneAtATime(SupervisedCluster cluster, GroupSpec spec, int trials, PrintStream out)
      throws InterruptedException {
    long ttlMillis = spec.getTtlMillis();
    List<Variant> variants =
        List.of(
            new Variant(
                "kill -9 of the command: until its successor starts",
                TimeBounds.median(0).withHandovers(HANDOVERS),
                trials,
                SupervisedTrial::crash),
            new Variant(
                "SIGSTOP of every process of the node: until its successor starts",
                TimeBounds.median(TimeBounds.MEDIAN_FAILOVER_TTLS * ttlMillis)
                    .withHandovers(HANDOVERS),
                Math.max(1, trials / 2),
                SupervisedTrial::freeze),
            new Variant(
                "the coordinators' disks stall: duration of the stall",
                TimeBounds.NONE,
                Math.max(1, trials / 4),
                (group, running) -> stall(cluster, ttlMillis)));
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start();
        SupervisedGroup group =
            new SupervisedGroup(
                cluster,
                "timed",
                spec,
                CommandShape.LEAVES_DAEMON,
                level.option(),
                "--restarts=0",
                "--restart-window=1s")) {
      CommandBaseline baseline = new CommandBaseline(cluster.coordinators());
      int worst = PASSED;
      for (int i = 0; i < variants.size() && group.overlaps().isEmpty(); i++) {
        worst = Experiment.worse(worst, run(variants.get(i), group, baseline, delayProbe, out));
      }
      return worst;
    }
  }

  private static int run(
      Variant variant,
      SupervisedGroup group,
      CommandBaseline baseline,
      SchedulingDelayProbe delayProbe,
      PrintStream out)
      throws InterruptedException {
    out.println(variant.title());
    TrialEvaluation evaluation = new TrialEvaluation(variant.bounds());
    for (int i = 0; i < variant.trials() && !evaluation.hasViolations(); i++) {
      try {
        Running running = group.awaitRunning();
        evaluation.addBaseline(baseline.sample());
        delayProbe.reset();
        Duration time = variant.trial().on(group, running);
        double schedulingDelayMillis = delayProbe.maxDelayMillis();
        group.awaitActiveAndStandby();
        out.println(
            evaluation.add(
                TrialResult.of(time.toNanos(), "", group.overlaps()), schedulingDelayMillis));
      } catch (IllegalStateException timeout) {
        TrialResult failure = new TrialResult(0, "", List.of(String.valueOf(timeout.getMessage())));
        out.println(evaluation.add(failure, delayProbe.maxDelayMillis()));
      }
    }
    evaluation.summary().forEach(out::println);
    out.println();
    return evaluation.exitStatus();
  }

  private static Duration crash(SupervisedGroup group, Running running)
      throws InterruptedException {
    Instant killed = Instant.now();
    running.command().destroyForcibly();
    return Duration.between(killed, group.awaitNext(running.instance()).started());
  }

  /** The kernel's timer still runs, so the command has to be dead before its successor starts. */
  private static Duration freeze(SupervisedGroup group, Running running)
      throws InterruptedException {
    List<ProcessHandle> node = running.supervision().node();
    Instant frozen = Instant.now();
    Signals.send("STOP", node);
    try {
      CommandInstance next = group.awaitNext(running.instance());
      return Duration.between(frozen, next.started());
    } finally {
      Signals.send("CONT", node);
    }
  }

  /** Returns one TTL after the stall, because a lease can still expire when the disks are back. */
  private static Duration stall(SupervisedCluster cluster, long ttlMillis)
      throws InterruptedException {
    Duration length = Duration.ofMillis(new Random().nextInt(MAX_STALL_MILLIS));
    cluster.stall(length);
    TimeUnit.MILLISECONDS.sleep(ttlMillis);
    return length;
  }
}
