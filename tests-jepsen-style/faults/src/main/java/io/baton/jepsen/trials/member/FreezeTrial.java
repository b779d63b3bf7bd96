package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Freezes the active member until another member has taken over, and then resumes it. The resumed
 * member must detect that it has lost its lease, and the fence must reject its write.
 */
public final class FreezeTrial {
  private static final Duration TTL = Duration.ofSeconds(2);

  /**
   * The time by which the freeze outlasts the TTL. The takeover alone can come sooner, if the last
   * renewal was some time before the freeze.
   */
  private static final long BEYOND_TTL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private FreezeTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        ClusterSetup.activePassive(Optional.of(TTL)),
        List.of(
            new TimedExperiment.Variant(
                "freeze: from SIGSTOP of the active member to the standby's onActive; then SIGCONT",
                ttl -> TimeBounds.NONE,
                FreezeTrial::trial)));
  }

  private static TrialResult trial(TrialCluster trialCluster) throws InterruptedException {
    TrialMember frozen = trialCluster.active();
    List<TrialMember> standbys = trialCluster.standbys();
    int position = frozen.process().position();
    long epoch = frozen.process().active().map(AgentEvent::epoch).orElseThrow();
    List<String> violations = new ArrayList<>();

    long stopped = frozen.freeze();
    long activated = trialCluster.awaitActivation(standbys, stopped);
    TrialMember successor = trialCluster.awaitActive(standbys);
    expect(violations, epochOf(successor) > epoch, "the epoch did not increase");

    long outlasted =
        stopped + TimeUnit.MILLISECONDS.toNanos(trialCluster.ttlMillis()) + BEYOND_TTL_NANOS;
    Await.until("the TTL to pass", TrialCluster.TIMEOUT, () -> System.nanoTime() - outlasted >= 0);
    long continued = System.nanoTime();
    frozen.process().releaseAll();
    AgentEvent woken = frozen.process().await(Kind.PAUSED, TrialCluster.TIMEOUT, position);
    expect(violations, woken.detail("assert").equals("threw"), "assertActive() did not throw");
    expect(violations, woken.detail("write").equals("refused"), "a stale write was accepted");
    AgentEvent passivating =
        frozen.process().await(Kind.PASSIVATING, TrialCluster.TIMEOUT, position);
    AgentEvent passive = frozen.process().await(Kind.PASSIVE, TrialCluster.TIMEOUT, position);
    expect(violations, passive.epoch() == epoch, "onPassive was called for another epoch");

    promoteAgain(trialCluster, frozen, successor, violations);
    violations.addAll(trialCluster.violations());
    return TrialResult.of(
        activated - stopped,
        "paused %s ms, onPassive called %d ms after SIGCONT was sent"
            .formatted(
                woken.detail("millis"),
                TimeUnit.NANOSECONDS.toMillis(passivating.nanos() - continued)),
        violations);
  }

  private static void promoteAgain(
      TrialCluster trialCluster, TrialMember frozen, TrialMember successor, List<String> violations)
      throws InterruptedException {
    long before = epochOf(successor);
    trialCluster.restartAndAwaitRecovery();
    int position = frozen.process().position();
    trialCluster.operator().switchover(0, frozen).run();
    AgentEvent active = frozen.process().await(Kind.ACTIVE, TrialCluster.TIMEOUT, position);
    expect(
        violations, active.epoch() > before, "the epoch did not increase with the later promotion");
    expect(
        violations,
        active.detail("write").equals("accepted"),
        "a write with the new epoch was rejected");
  }

  private static long epochOf(TrialMember member) {
    return member.process().active().map(AgentEvent::epoch).orElse(0L);
  }

  private static void expect(List<String> violations, boolean condition, String violation) {
    if (!condition) {
      violations.add(violation);
    }
  }
}
