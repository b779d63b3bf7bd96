package io.baton.jepsen.torture;

import io.baton.jepsen.checker.WatchChecker;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.torture.TortureOptions.Workload;
import io.baton.jepsen.workload.EventWatcher;
import io.baton.jepsen.workload.PinnedReaders;
import io.baton.jepsen.workload.RegisterLoad;
import io.baton.jepsen.workload.TargetCluster;
import io.baton.jepsen.workload.TargetCoordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The workloads that run against the cluster throughout a torture run. One thread controls them.
 */
final class Workloads {
  private static final int CLIENTS = 4;
  private static final long READ_INTERVAL_MILLIS = 40;

  private final TortureOptions options;
  private final TargetCluster target;
  private final WatchChecker watchChecker;
  private final List<EventWatcher> watchers = new ArrayList<>();
  private Optional<RegisterLoad> registers = Optional.empty();
  private Optional<PinnedReaders> readers = Optional.empty();

  /**
   * Starts the workloads that the options enable.
   *
   * @param group the group that the pinned readers read
   */
  Workloads(
      TortureOptions options,
      TargetCluster target,
      String group,
      WatchChecker watchChecker,
      SplittableRandom random) {
    this.options = options;
    this.target = target;
    this.watchChecker = watchChecker;
    if (options.has(Workload.LINEARIZABILITY)) {
      registers =
          Optional.of(
              new RegisterLoad(target, CLIENTS, random.nextLong(), watchChecker::acknowledged));
      readers = Optional.of(new PinnedReaders(target, group, READ_INTERVAL_MILLIS));
    }
    if (options.has(Workload.WATCH)) {
      for (int i = 0; i < options.coordinators(); i++) {
        watchers.add(watcher(i, random.split()));
      }
    }
  }

  /**
   * Creates a watcher. It looks up its coordinator for each watch, because coordinators can be
   * replaced.
   */
  private EventWatcher watcher(int number, SplittableRandom random) {
    return new EventWatcher(
        "watcher-" + number,
        () -> {
          List<TargetCoordinator> all = target.coordinators().get();
          return all.get(number % all.size());
        },
        watchChecker,
        random);
  }

  /** Runs the checks that are valid at any time, even while the cluster is unhealthy. */
  void check(CheckerFindings findings) {
    readers.ifPresent(all -> findings.add(TortureRun.STALE_READS, all.drainStale()));
    findings.add(TortureRun.WATCH, watchChecker.drainViolations());
  }

  /** Runs the checks that require a healthy cluster. Blocks for several seconds. */
  void checkWhenHealthy(CheckerFindings findings) throws InterruptedException {
    if (registers.isPresent()) {
      try {
        findings.add(TortureRun.LINEARIZABILITY, registers.get().check());
      } catch (IllegalStateException failure) {
        findings.add(TortureRun.LINEARIZABILITY, List.of(String.valueOf(failure.getMessage())));
      }
    }
    long revision = target.highestRevision().get();
    for (EventWatcher watcher : watchers) {
      try {
        Await.until(
            "a watcher to catch up", options.recoveryTimeout(), () -> watcher.next() > revision);
      } catch (IllegalStateException failure) {
        findings.add(
            TortureRun.WATCH,
            List.of(
                "a watcher is stuck at revision "
                    + watcher.next()
                    + ", but clients have seen revision "
                    + revision));
      }
    }
  }

  /**
   * Stops all workloads and runs the final checks. Those that need a healthy cluster are skipped if
   * it has not recovered.
   */
  void stop(boolean recovered, CheckerFindings findings) throws InterruptedException {
    readers.ifPresent(PinnedReaders::close);
    registers.ifPresent(RegisterLoad::close);
    if (recovered) {
      checkWhenHealthy(findings);
    }
    watchers.forEach(EventWatcher::close);
    check(findings);
    if (!watchers.isEmpty()) {
      findings.add(TortureRun.EPOCHS, watchChecker.findEpochViolations());
      findings.add(TortureRun.LOST, watchChecker.findLostChanges(target.highestRevision().get()));
    }
  }

  /** Returns the number of register operations that were attempted. */
  long operations() {
    return registers.map(RegisterLoad::operations).orElse(0L);
  }

  /** Returns the number of register operations that were checked for linearizability. */
  long checkedCount() {
    return registers.map(RegisterLoad::checkedCount).orElse(0L);
  }

  /** Returns the number of pinned reads that succeeded. */
  long reads() {
    return readers.map(PinnedReaders::succeeded).orElse(0L);
  }

  /** Returns how often a watcher had to skip compacted events. */
  long compactions() {
    return watchers.stream().mapToLong(EventWatcher::skips).sum();
  }
}
