package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.nemesis.Nemeses;
import io.baton.jepsen.nemesis.Nemesis;
import io.baton.jepsen.uptime.HolderFailure;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Runs trials: failures of a holder in a healthy cluster, which last until the successor works. In
 * a storm, a repair or another fault would excuse most late failovers. Not thread-safe.
 */
final class FailoverTrials {
  /** Longer than any failover that is on time, and shorter than {@code lease.max-ttl}. */
  private static final Duration LONGEST = Duration.ofSeconds(45);

  private final TestEnvironment env;
  private final ActiveIntervals work;
  private final List<Nemesis> nemeses;
  private final SplittableRandom random;
  private int turn;

  /** Uses those of the selected nemeses after which a failover must be on time. */
  FailoverTrials(
      TortureOptions options, List<Nemesis> selected, TestEnvironment env, ActiveIntervals work) {
    this.env = env;
    this.work = work;
    this.nemeses =
        Nemeses.failovers().stream()
            .filter(each -> options.has(TortureOptions.Workload.EXCLUSION))
            .filter(each -> selected.stream().anyMatch(other -> other.name().equals(each.name())))
            .toList();
    this.random = new SplittableRandom(options.seed()).split();
  }

  boolean areEnabled() {
    return !nemeses.isEmpty();
  }

  /** Runs the next nemesis alone, as the given empty storm. */
  void runNext(FaultStorm storm) throws InterruptedException {
    int earlier = env.failures().all().size();
    long end = System.nanoTime() + LONGEST.toNanos();
    storm.runAlone(
        nemeses.get(turn++ % nemeses.size()),
        random.nextLong(),
        () -> {
          List<HolderFailure> all = env.failures().all();
          return System.nanoTime() - end > 0
              || (all.size() > earlier && all.get(earlier).replacedNanos(work) != Long.MAX_VALUE);
        });
  }
}
