package io.baton.run.stuck;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.health.ProbeStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adds the program's system calls to the reason of a check that has begun to fail. Thread-safe.
 *
 * <p>The failure is held back while they are read, because the coordinators act on the first
 * report, and record no later one for the same check. It is also held back while a debugger stops
 * the program, which would otherwise lose its role and be killed.
 */
public final class CheckEvidence implements UnaryOperator<Verdict> {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

  private final HangWatch watch;
  private final Supplier<List<ProbeStatus>> probes;
  private final Runnable reportChecks;
  private @Nullable Verdict latest;
  private @Nullable Verdict reported;

  /** {@code reportChecks} makes the agent apply this function again. */
  public CheckEvidence(HangWatch watch, Supplier<List<ProbeStatus>> probes, Runnable reportChecks) {
    this.watch = watch;
    this.probes = probes;
    this.reportChecks = reportChecks;
  }

  @Override
  public synchronized Verdict apply(Verdict checks) {
    if (reported == null || !checks.isUnhealthy()) {
      reported = checks;
    } else if (watch.isTraced()) {
      return reported;
    } else if (!checks.equals(latest)) {
      try {
        CompletableFuture<String> reason = new CompletableFuture<>();
        var _ = reason.thenAccept(text -> report(checks, text));
        Thread.ofPlatform()
            .name("baton-evidence")
            .daemon()
            .start(() -> {
              reason
                  .completeOnTimeout(
                      checks.reason(), READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                  .complete(examine(checks));
            });
      } catch (OutOfMemoryError noThread) {
        reported = checks;
      }
    }
    latest = checks;
    return reported;
  }

  private String examine(Verdict failed) {
    boolean concernsProgram =
        probes.get().stream()
            .filter(ProbeStatus::hasBegunToFail)
            .anyMatch(probe -> probe.verdict().equals(failed));
    return concernsProgram ? watch.explain(failed.reason()) : failed.reason();
  }

  private void report(Verdict failed, String reason) {
    synchronized (this) {
      if (failed.equals(latest)) {
        reported = new Verdict(failed.state(), reason);
      }
    }
    reportChecks.run();
  }
}
