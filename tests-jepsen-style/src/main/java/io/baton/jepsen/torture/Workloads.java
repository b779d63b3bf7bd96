package io.baton.jepsen.torture;

import io.baton.jepsen.checker.WatchChecker;
import io.baton.jepsen.cluster.Await;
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
  private static final long READ_MILLIS = 40;

  private final TortureOptions options;
  private final TargetCluster target;
  private final WatchChecker deliveries;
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
      WatchChecker deliveries,
      SplittableRandom random) {
    this.options = options;
    this.target = target;
    this.deliveries = deliveries;
    if (options.has(Workload.LINEARIZABILITY)) {
      registers =
          Optional.of(
              new RegisterLoad(target, CLIENTS, random.nextLong(), deliveries::acknowledged));
      readers = Optional.of(new PinnedReaders(target, group, READ_MILLIS));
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
        deliveries,
        random);
  }

  /** Runs the checks that are valid at any time, even while the cluster is unhealthy. */
  void judge(CheckerFindings findings) {
    readers.ifPresent(all -> findings.add(TortureRun.STALE_READS, all.drainStale()));
    findings.add(TortureRun.WATCH, deliveries.drainWrong());
  }

  /** Runs the checks that require a healthy cluster. Blocks for several seconds. */
  void judgeAll(CheckerFindings findings) throws InterruptedException {
    if (registers.isPresent()) {
      try {
        findings.add(TortureRun.LINEARIZABILITY, registers.get().judge());
      } catch (IllegalStateException inVain) {
        findings.add(TortureRun.LINEARIZABILITY, List.of(String.valueOf(inVain.getMessage())));
      }
    }
    long revision = target.newest().get();
    for (EventWatcher watcher : watchers) {
      try {
        Await.until("a watcher to catch up", options.bound(), () -> watcher.next() > revision);
      } catch (IllegalStateException inVain) {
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
  void end(boolean well, CheckerFindings findings) throws InterruptedException {
    readers.ifPresent(PinnedReaders::close);
    registers.ifPresent(RegisterLoad::close);
    if (well) {
      judgeAll(findings);
    }
    watchers.forEach(EventWatcher::close);
    judge(findings);
    if (!watchers.isEmpty()) {
      findings.add(TortureRun.EPOCHS, deliveries.epochsThatFell());
      findings.add(TortureRun.LOST, deliveries.lost(target.newest().get()));
    }
  }

  /** Returns the number of register operations that were attempted. */
  long operations() {
    return registers.map(RegisterLoad::operations).orElse(0L);
  }

  /** Returns the number of register operations that were checked for linearizability. */
  long judged() {
    return registers.map(RegisterLoad::judged).orElse(0L);
  }

  /** Returns the number of pinned reads that succeeded. */
  long reads() {
    return readers.map(PinnedReaders::answered).orElse(0L);
  }

  /** Returns how often a watcher had to skip compacted events. */
  long compactions() {
    return watchers.stream().mapToLong(EventWatcher::skips).sum();
  }
}
