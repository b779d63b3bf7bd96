package io.baton.jepsen.trials.member;

import static io.baton.jepsen.supervised.SupervisedGroup.SLOW_STOP;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.supervised.CommandShape;
import io.baton.jepsen.supervised.EmbeddedGroup;
import io.baton.jepsen.supervised.MemberPair;
import io.baton.jepsen.supervised.SupervisedCluster;
import io.baton.jepsen.supervised.SupervisedGroup;
import io.baton.jepsen.trials.Concurrently;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.jepsen.trials.TrialResult;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.StopKind;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * A switchover from a holder that needs many TTLs to stop. The successor has to wait for the whole
 * stop, unless the holder fails meanwhile: then it has to start as soon as after any other failure.
 * Each case has its own group, and all run at once.
 */
public final class LongStopTrial implements Experiment {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Duration DEMOTE_DEADLINE = Duration.ofMinutes(5);

  /** The fault that is injected into the holder in the middle of its stop. */
  private enum Fault {
    UNDISTURBED,
    KILLED,
    CUT_OFF
  }

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    Duration ttl = options.ttl().orElse(TTL);
    GroupSpec spec =
        GroupSpec.newBuilder()
            .setTtlMillis(ttl.toMillis())
            .setDemoteMillis(DEMOTE_DEADLINE.toMillis())
            .build();
    out.printf(
        "a switchover with a stop of %d s (TTL %d ms, demote-deadline %d min)%n",
        SLOW_STOP.toSeconds(), ttl.toMillis(), DEMOTE_DEADLINE.toMinutes());
    List<MemberPair> pairs = new ArrayList<>();
    try (SupervisedCluster cluster = SupervisedCluster.open()) {
      try {
        List<Callable<Boolean>> cases = new ArrayList<>();
        for (Fault fault : Fault.values()) {
          String suffix = fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
          for (MemberPair pair :
              List.of(
                  new EmbeddedGroup(cluster, "embedded-" + suffix, spec, SLOW_STOP),
                  new SupervisedGroup(cluster, "run-" + suffix, spec, CommandShape.STOPS_SLOWLY))) {
            pairs.add(pair);
            pair.awaitActiveAndStandby();
            cases.add(() -> report(pair, runCase(cluster, pair, fault, ttl), out));
          }
        }
        if (!Concurrently.run(cases).contains(false)) {
          out.println("passed");
          return PASSED;
        }
        cluster.keepFiles();
        out.println("a guarantee was violated; logs are in " + cluster.directory());
        return FAILED;
      } finally {
        pairs.forEach(MemberPair::close);
      }
    }
  }

  private static TrialResult runCase(
      SupervisedCluster cluster, MemberPair pair, Fault fault, Duration ttl)
      throws InterruptedException {
    try {
      String holder = pair.awaitActiveAndStandby();
      Instant requested = Instant.now();
      pair.admin().switchoverTo(MemberPair.other(holder));
      TimeUnit.MILLISECONDS.sleep(SLOW_STOP.toMillis() / 2);
      Instant middle = Instant.now();
      if (fault == Fault.KILLED) {
        pair.kill(holder);
      } else if (fault == Fault.CUT_OFF) {
        var unused = cluster.cutOff(pair.admin().name(), holder);
      }
      Instant started =
          Await.value(
              "the successor's start",
              SupervisedCluster.TIMEOUT,
              () -> pair.startAfter(MemberPair.other(holder), requested));
      return fault == Fault.UNDISTURBED
          ? checkCompleteStop(pair, holder, requested, started)
          : checkFailover(Duration.between(middle, started), ttl);
    } catch (IllegalStateException timeout) {
      return new TrialResult(0, "", List.of(String.valueOf(timeout.getMessage())));
    }
  }

  private static TrialResult checkCompleteStop(
      MemberPair pair, String holder, Instant requested, Instant started)
      throws InterruptedException {
    List<String> violations = new ArrayList<>();
    if (pair.stopOf(holder).orElse(requested).isBefore(requested.plus(SLOW_STOP))) {
      violations.add("the holder's stop was cut short");
    }
    StopKind stop =
        Await.value(
                "the handover in history", SupervisedCluster.TIMEOUT, pair.admin()::lastHandover)
            .getStop();
    if (stop != StopKind.STOP_KIND_CLEAN) {
      violations.add("history records " + stop + " instead of a clean stop");
    }
    return TrialResult.of(
        Duration.between(requested, started).toNanos(), "after the request", violations);
  }

  private static TrialResult checkFailover(Duration sinceFault, Duration ttl) {
    List<String> violations = new ArrayList<>();
    if (sinceFault.isNegative()) {
      violations.add("the successor did not wait for the holder");
    }
    if (sinceFault.toMillis() > TimeBounds.MAX_FAILOVER_TTLS * ttl.toMillis()) {
      violations.add("the successor started later than " + TimeBounds.MAX_FAILOVER_TTLS + " TTLs");
    }
    return TrialResult.of(sinceFault.toNanos(), "after the fault", violations);
  }

  private static boolean report(MemberPair pair, TrialResult result, PrintStream out) {
    List<String> violations = new ArrayList<>(result.violations());
    violations.addAll(pair.overlaps());
    out.printf(
        Locale.ROOT,
        "%-21s successor started %6.0f ms %s%s%n",
        pair.admin().name(),
        result.millis(),
        result.note(),
        violations.isEmpty() ? ", no overlap" : "  VIOLATION: " + String.join("; ", violations));
    return violations.isEmpty();
  }
}
