package io.baton.run.stuck;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.health.ProbeStatus;
import io.baton.agent.internal.runtime.Takeover;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adds the program's system calls to the reason of a check that has begun to fail. Thread-safe.
 *
 * <p>The failure is held back while they are read, because the coordinators act on the first
 * report, and record no later one for the same check.
 */
final class CheckEvidence implements UnaryOperator<Verdict> {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);
  private static final int MAX_REASON_LENGTH = 220;
  private static final int MAX_SUMMARY_LENGTH = 280;

  private final WatchedProgram program;
  private final Takeover takeover;
  private final Consumer<String> log;
  private @Nullable Verdict latest;
  private @Nullable Verdict reported;

  CheckEvidence(WatchedProgram program, Takeover takeover, Consumer<String> log) {
    this.program = program;
    this.takeover = takeover;
    this.log = log;
  }

  @Override
  public synchronized Verdict apply(Verdict checks) {
    if (reported == null || !checks.isUnhealthy()) {
      reported = checks;
    } else if (!checks.equals(latest)) {
      try {
        CompletableFuture<String> reason = new CompletableFuture<>();
        var _ = reason.thenAccept(text -> report(checks, text));
        runOnNewThread(() -> {
          reason
              .completeOnTimeout(checks.reason(), READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .complete(examine(checks));
        });
      } catch (OutOfMemoryError noThread) {
        reported = checks;
      }
    }
    latest = checks;
    return reported;
  }

  private static void runOnNewThread(Runnable task) {
    Thread thread = new Thread(task, "baton-evidence");
    thread.setDaemon(true);
    thread.start();
  }

  private String examine(Verdict failed) {
    boolean concernsProgram =
        takeover.probes().stream()
            .filter(ProbeStatus::hasBegunToFail)
            .anyMatch(probe -> probe.verdict().equals(failed));
    if (!concernsProgram || program.instance().isEmpty()) {
      return failed.reason();
    }
    ProcessEvidence evidence = ProcessEvidence.ofTrees(program.processes());
    log.accept(failed.reason() + "; the program's threads are:");
    evidence.lines().forEach(log);
    return join(failed.reason(), evidence);
  }

  /** Returns the reason with what the program is doing now. */
  String explain(String reason) {
    return join(reason, ProcessEvidence.ofTrees(program.processes()));
  }

  private static String join(String reason, ProcessEvidence evidence) {
    String summary = evidence.summary();
    return summary.isEmpty()
        ? reason
        : cut(reason, MAX_REASON_LENGTH) + "; " + cut(summary, MAX_SUMMARY_LENGTH);
  }

  private static String cut(String text, int length) {
    return text.substring(0, Math.min(text.length(), length));
  }

  private void report(Verdict failed, String reason) {
    synchronized (this) {
      if (failed.equals(latest)) {
        reported = new Verdict(failed.state(), reason);
      }
    }
    takeover.reportChecks();
  }
}
