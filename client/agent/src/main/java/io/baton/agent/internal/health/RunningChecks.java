package io.baton.agent.internal.health;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Runs all health checks of a member in one group: its own, and those in the group's spec.
 * Thread-safe.
 */
final class RunningChecks {
  /**
   * How often a loop is checked per maximum age. A stall is detected at most that fraction of the
   * maximum age late.
   */
  private static final int CHECKS_PER_MAX_AGE = 5;

  private static final Duration MIN_INTERVAL = Duration.ofMillis(20);

  private final Map<String, LoopCheck> stallChecks = new LinkedHashMap<>();

  /** For how long the check of a loop still passes after the loop has stalled. */
  private final Map<CheckLoop, Duration> delays = new HashMap<>();

  private final List<CheckLoop> ownLoops = new ArrayList<>();
  private final RuntimeServices runtime;
  private final Function<List<String>, Check> commandRunner;
  private final Runnable onResult;
  private Map<CheckDefinition, CheckLoop> specLoops = Map.of();
  private boolean closed;
  private volatile List<CheckLoop> loops;

  /**
   * Creates the checks, which do not run until {@link #start}.
   *
   * @param onResult called if the result of a check may have changed
   */
  RunningChecks(HealthSettings settings, RuntimeServices runtime, Runnable onResult) {
    this.runtime = runtime;
    this.commandRunner = settings.commandRunner();
    this.onResult = onResult;
    for (HealthSettings.NamedCheck check : settings.checks()) {
      ownLoops.add(loop(check));
    }
    settings
        .loopMaxAges()
        .forEach((loop, maxAge) -> {
          LoopCheck stallCheck = new LoopCheck(maxAge);
          stallChecks.put(loop, stallCheck);
          ownLoops.add(
              loop(new HealthSettings.NamedCheck(loop, stallCheck, stallCheckSettings(maxAge))));
          delays.put(ownLoops.getLast(), maxAge);
        });
    loops = List.copyOf(ownLoops);
  }

  private CheckLoop loop(HealthSettings.NamedCheck check) {
    return new CheckLoop(check.name(), check.check(), check.settings(), runtime, onResult);
  }

  private static CheckSettings stallCheckSettings(Duration maxAge) {
    Duration interval = maxAge.dividedBy(CHECKS_PER_MAX_AGE);
    return CheckSettings.DEFAULT
        .every(interval.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : interval)
        .thresholds(1, 1);
  }

  void start() {
    ownLoops.forEach(CheckLoop::start);
  }

  /**
   * Replaces the checks that the group's spec defines. Unchanged checks keep running, new ones
   * start, and removed ones stop. Never blocks, and does not invoke the result callback before it
   * returns.
   */
  synchronized void setSpecChecks(List<CheckDefinition> checks) {
    if (closed) {
      return;
    }
    Map<CheckDefinition, CheckLoop> next = new LinkedHashMap<>();
    List<CheckLoop> added = new ArrayList<>();
    for (CheckDefinition check : checks) {
      CheckLoop existing = specLoops.get(check);
      if (existing != null) {
        next.put(check, existing);
      } else {
        CheckLoop loop = loop(SpecChecks.of(check, commandRunner));
        next.put(check, loop);
        added.add(loop);
      }
    }
    specLoops.forEach((check, loop) -> {
      if (!next.containsKey(check)) {
        loop.close();
      }
    });
    specLoops = next;
    List<CheckLoop> all = new ArrayList<>(ownLoops);
    all.addAll(next.values());
    loops = List.copyOf(all);
    runtime.io().execute(() -> added.forEach(CheckLoop::start));
  }

  Verdict verdict() {
    Verdict all = Verdict.HEALTHY;
    for (CheckLoop loop : loops) {
      all = all.and(loop.verdict());
    }
    return all;
  }

  /** Returns when the failing checks last showed working, or empty if one of them never has. */
  OptionalLong passedAtNanos() {
    LongStream.Builder times = LongStream.builder();
    for (CheckLoop loop : loops) {
      OptionalLong passed = loop.passedAtNanos();
      if (loop.verdict().isUnhealthy() && passed.isEmpty()) {
        return passed;
      } else if (loop.verdict().isUnhealthy()) {
        times.add(passed.getAsLong() - delays.getOrDefault(loop, Duration.ZERO).toNanos());
      }
    }
    return times.build().min();
  }

  /** Returns whether the latest run of a check that probes the service has got a response. */
  synchronized boolean isResponding() {
    return ownLoops.stream().anyMatch(CheckLoop::isResponding)
        || specLoops.entrySet().stream()
            .anyMatch(
                entry -> SpecChecks.isProbe(entry.getKey()) && entry.getValue().isResponding());
  }

  synchronized List<ProbeStatus> probes() {
    return specLoops.entrySet().stream()
        .filter(entry -> SpecChecks.isProbe(entry.getKey()))
        .map(entry -> entry.getValue().status(entry.getKey()))
        .toList();
  }

  void recordHeartbeat(String loop) {
    Objects.requireNonNull(stallChecks.get(loop)).recordHeartbeat();
  }

  synchronized void close() {
    closed = true;
    loops.forEach(CheckLoop::close);
  }
}
