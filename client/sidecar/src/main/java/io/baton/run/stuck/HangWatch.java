package io.baton.run.stuck;

import static io.baton.files.internal.fitness.TrackRecord.MAX_ALLOWANCE_MILLIS;

import io.baton.agent.internal.health.ProbeStatus;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.guard.Program;
import io.baton.run.stuck.Instance.Phase;
import io.baton.run.stuck.StallRule.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the evidence on a command or on units for the {@link StallRule}, and describes what the
 * rule finds. Thread-safe, except that one thread at a time may take samples.
 */
public final class HangWatch implements AutoCloseable {
  /** The longest wait for a first keepalive, before the program is reported as unwatched. */
  private static final Duration FIRST_KEEPALIVE = Duration.ofMinutes(1);

  private static final int MAX_REASON_LENGTH = 220;
  private static final int MAX_SUMMARY_LENGTH = 280;

  private static final Condition UNWATCHED =
      new Condition(
          Source.WORK,
          Kind.UNCHECKED,
          "unwatched: the program has no health check and has not yet sent WATCHDOG=1, so only a"
              + " stopped process or a blocked disk is noticed");

  private final Supplier<List<Integer>> roots;
  private final Consumer<String> log;
  private final Watchdog watchdog;
  private final OwnChecks ownChecks;
  private @Nullable Watched watched;
  private volatile Finding finding = Finding.NONE;
  private Optional<Condition> condition = Optional.empty();
  private OptionalLong workedAtNanos = OptionalLong.empty();

  private record Watched(long startedAtNanos, StallRule rule, MainProcess main) {}

  /** {@code roots} returns PIDs from which all of the program's processes descend. */
  public HangWatch(Supplier<List<Integer>> roots, boolean early, Consumer<String> log) {
    this.roots = roots;
    this.log = log;
    watchdog = new Watchdog(log);
    ownChecks = new OwnChecks(() -> ListeningPorts.ofTrees(roots.get()), early, log);
  }

  /** Offers the watchdog to a command that is about to start, whose signs count from now on. */
  public Program withWatchdog(Program program, Duration maxSilence) {
    return watchdog.offerTo(program, maxSilence);
  }

  /**
   * Takes a sample, which can block for a second. Call it once a second while there is an instance.
   *
   * @param maxSilence zero if the group has none
   * @param allowance how long a start may take without progress
   */
  public Findings sample(
      Instance instance, List<ProbeStatus> probes, Duration maxSilence, Duration allowance) {
    long nowNanos = System.nanoTime();
    long startNanos = instance.startedAtNanos();
    if (watched == null || watched.startedAtNanos() != startNanos) {
      watched = new Watched(startNanos, new StallRule(nowNanos), new MainProcess(roots));
      finding = Finding.NONE;
      condition = Optional.empty();
    }
    StallRule rule = watched.rule();
    Watchdog.Signs signs = watchdog.signs();
    boolean starting = instance.phase() == Phase.STARTING;
    Duration age = Duration.ofNanos(nowNanos - startNanos);
    // The agent times no start on a standby, and none that systemd has begun.
    boolean young = age.toMillis() < Math.max(allowance.toMillis(), MAX_ALLOWANCE_MILLIS);
    Finding next =
        rule.sample(
            new StallRule.Sample(
                nowNanos,
                instance.phase(),
                watched.main().activity(starting || (signs.due() && signs.keepalives() == 0)),
                ownChecks.sample(probes, startNanos, !maxSilence.isZero(), young),
                signs,
                maxSilence,
                allowance));
    if (next != finding) {
      finding = next;
      condition = describe(next);
      workedAtNanos = lastSign(rule, probes);
    }
    boolean unwatched =
        !maxSilence.isZero()
            && !signs.due()
            && probes.isEmpty()
            && (age.compareTo(maxSilence) >= 0 || age.compareTo(FIRST_KEEPALIVE) >= 0);
    return new Findings(
        unwatched && condition.isEmpty() ? Optional.of(UNWATCHED) : condition,
        starting && rule.makesProgress(),
        starting && ownChecks.reachesProgram(probes, startNanos),
        rule.resistsKill());
  }

  /**
   * Returns when the program was last known to work before the current finding, if that is known.
   */
  public OptionalLong workedAtNanos() {
    return workedAtNanos;
  }

  /** A check fails only some time after its last pass, and a silence counts from the failure. */
  private static OptionalLong lastSign(StallRule rule, List<ProbeStatus> probes) {
    LongStream passes =
        probes.stream()
            .filter(probe -> probe.silentSinceNanos().isPresent())
            .flatMapToLong(probe -> probe.passedAtNanos().stream());
    return LongStream.concat(rule.signAfterNanos().stream(), passes).min();
  }

  boolean isTraced() {
    return finding == Finding.TRACED;
  }

  private Optional<Condition> describe(Finding found) {
    if (found == Finding.NONE) {
      log.accept("the program makes progress again");
      return Optional.empty();
    }
    String prefix = found == Finding.UNKILLABLE ? "stuck: " : "stalled: ";
    String summary = examine(prefix + found.cause);
    String text = prefix + (summary.isEmpty() ? "" : summary + "; ") + found.cause;
    return Optional.of(
        new Condition(found.isHang() ? Source.WORK : Source.SILENCE, Kind.HUNG, text));
  }

  /** Returns the reason with what the program is doing now, and logs the program's threads. */
  public String explain(String reason) {
    String summary = examine(reason);
    return summary.isEmpty() ? reason : cut(reason, MAX_REASON_LENGTH) + "; " + summary;
  }

  private String examine(String reason) {
    ProcessEvidence evidence = ProcessEvidence.ofTrees(roots.get());
    if (!evidence.threads().isEmpty()) {
      log.accept(reason + "; the program's threads are:");
      evidence.lines().forEach(log);
    }
    return cut(evidence.summary(), MAX_SUMMARY_LENGTH);
  }

  private static String cut(String text, int length) {
    return text.substring(0, Math.min(text.length(), length));
  }

  @Override
  public void close() {
    watchdog.close();
  }
}
