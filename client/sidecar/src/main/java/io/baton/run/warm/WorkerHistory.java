package io.baton.run.warm;

import io.baton.run.os.WorkerProcess;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Decides from samples of a warm command's worker processes whether its last hook can have reached
 * all of them. Performs no I/O, and is not thread-safe.
 */
final class WorkerHistory {
  /** A child that exits sooner is taken for a task, unless it is known to serve requests. */
  static final Duration WORKER_AGE = Duration.ofSeconds(5);

  enum Verdict {
    TRUSTED,
    /** A process has several workers, and a hook reaches only one process. */
    SEVERAL,
    /** A worker that the hook can have reached has exited, and a new one has taken its place. */
    REPLACED
  }

  private static final class Worker {
    final int parent;
    final long firstSeenNanos;
    boolean running = true;
    boolean longLived;
    boolean presentAtHook;

    Worker(int parent, long firstSeenNanos) {
      this.parent = parent;
      this.firstSeenNanos = firstSeenNanos;
    }
  }

  private final Map<String, Worker> workers = new HashMap<>();
  private boolean several;

  /** Records the workers that are running now. */
  void sample(List<WorkerProcess> running, long nowNanos) {
    workers.values().forEach(worker -> worker.running = false);
    for (WorkerProcess process : running) {
      Worker worker =
          workers.computeIfAbsent(process.identity(), id -> new Worker(process.parent(), nowNanos));
      worker.running = true;
      worker.longLived = nowNanos - worker.firstSeenNanos >= WORKER_AGE.toNanos();
    }
    workers.values().removeIf(worker -> !worker.running && !worker.presentAtHook);
  }

  /** Records that a hook has succeeded, with the workers of the latest sample. */
  void onHook() {
    workers.values().removeIf(worker -> !worker.running);
    workers.values().forEach(worker -> worker.presentAtHook = true);
  }

  boolean hasLongLived() {
    return workers.values().stream().anyMatch(worker -> worker.running && worker.longLived);
  }

  /** Judges the children of the process whose workers are known to serve the hook's URL. */
  Verdict judgeServers(int parent) {
    List<Worker> servers = workers.values().stream().filter(w -> w.parent == parent).toList();
    List<Worker> running = servers.stream().filter(worker -> worker.running).toList();
    if (running.size() > 1) {
      return Verdict.SEVERAL;
    }
    return running.size() == 1 && !running.get(0).presentAtHook && servers.size() > 1
        ? Verdict.REPLACED
        : Verdict.TRUSTED;
  }

  /** Judges by the workers' ages. Several workers remain a problem while they are recycled. */
  Verdict judgeByAge() {
    Map<Integer, List<Worker>> pools =
        workers.values().stream().collect(Collectors.groupingBy(worker -> worker.parent));
    several =
        pools.values().stream()
            .anyMatch(pool ->
                pool.stream().filter(w -> w.running && (several || w.longLived)).count() > 1);
    if (several) {
      return Verdict.SEVERAL;
    }
    return pools.values().stream().anyMatch(WorkerHistory::hasReplacement)
        ? Verdict.REPLACED
        : Verdict.TRUSTED;
  }

  private static boolean hasReplacement(List<Worker> pool) {
    return pool.stream().anyMatch(worker -> !worker.running)
        && pool.stream().anyMatch(w -> w.running && !w.presentAtHook && w.longLived);
  }
}
