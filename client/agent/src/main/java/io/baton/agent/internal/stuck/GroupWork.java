package io.baton.agent.internal.stuck;

import io.baton.agent.internal.stuck.WatchedWork.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The work that is running in one of an agent's groups. Thread-safe. */
public final class GroupWork implements AutoCloseable {
  /** Bounds the cost for a server whose every request thread checks the lease. */
  private static final int MAX_HELPERS = 256;

  /** Acts on the samples. Called on the watcher's thread. */
  public interface Listener {
    /** Gets the current findings, with the strongest first. */
    void onSample(long nowNanos, List<Finding> findings);
  }

  private final WorkWatcher watcher;
  private final Listener listener;
  private final Set<WatchedWork> running = ConcurrentHashMap.newKeySet();
  private final Map<Thread, WatchedWork> helpers = new ConcurrentHashMap<>();
  private volatile Duration maxSilence = Duration.ZERO;
  private volatile boolean helperSign;
  private volatile boolean sawTasks;
  private volatile boolean registered;
  private volatile boolean closed;

  public GroupWork(WorkWatcher watcher, Listener listener) {
    this.watcher = watcher;
    this.listener = listener;
  }

  /** Returns the work of a lock or a job, which the caller must begin. */
  public WatchedWork newLockWork() {
    return newWork(Kind.LOCK, null);
  }

  WatchedWork newWork(Kind kind, @Nullable WatchedLease lease) {
    if (!registered) {
      register();
    }
    if (!sawTasks && (kind == Kind.TASK || kind == Kind.CALL)) {
      sawTasks = true;
    }
    WatchedWork work = new WatchedWork(this, kind, lease);
    running.add(work);
    return work;
  }

  private synchronized void register() {
    registered = closed || watcher.add(this);
  }

  void onEnded(WatchedWork work, boolean hadFinding) {
    running.remove(work);
    if (hadFinding) {
      watcher.sampleNow();
    }
  }

  /** Watches the calling thread for deadlocks until the lease ends. */
  void adoptHelper(WatchedLease lease) {
    Thread thread = Thread.currentThread();
    try {
      if (!closed && !helpers.containsKey(thread) && helpers.size() < MAX_HELPERS) {
        helpers.put(thread, new WatchedWork(this, Kind.HELPER, lease).adopt());
      }
    } catch (OutOfMemoryError e) {
      // The thread's next check tries again.
    }
  }

  /** Records that the application has reported progress on the calling thread. */
  public void onProgress() {
    if (!WatchedWork.progress() && !helperSign) {
      helperSign = true;
    }
  }

  /** Returns the group's {@code max-silence}, which is zero for no limit. */
  public Duration maxSilence() {
    return maxSilence;
  }

  public void maxSilence(Duration limit) {
    maxSilence = limit;
  }

  /** Returns whether a task or a guarded call has ever run, whose silence could be noticed. */
  public boolean sawTasks() {
    return sawTasks;
  }

  /** Returns the stack of a task that runs under the lease, or else of its callback. */
  public Optional<ThreadStack> stackOf(WatchedLease lease) {
    return running.stream()
        .filter(work -> !closed && lease.equals(work.lease()))
        .sorted(Comparator.comparing(WatchedWork::kind))
        .flatMap(work -> Stream.ofNullable(work.thread()))
        .findFirst()
        .map(ThreadStack::of);
  }

  /** Samples all work. Called on the watcher's thread. */
  void sample(long nowNanos, Inspection threads) {
    boolean helped = helperSign;
    if (helped) {
      helperSign = false;
    }
    List<Finding> findings = new ArrayList<>(0);
    for (WatchedWork work : running) {
      var _ = sample(work, nowNanos, helped, threads, findings);
    }
    if (!helpers.isEmpty()) {
      helpers
          .values()
          .removeIf(work -> !sample(work, nowNanos, false, threads, findings) && isOver(work));
    }
    if (findings.size() > 1) {
      findings.sort(Comparator.comparing(Finding::reason).thenComparing(Finding::kind));
    }
    listener.onSample(nowNanos, findings);
  }

  /**
   * Returns whether the application does its work in tasks or guarded calls, and those under the
   * lease go on, or there are none at the moment. Called on the watcher's thread.
   */
  boolean worksUnder(WatchedLease lease) {
    List<WatchedWork> tasks =
        running.stream()
            .filter(work -> lease.equals(work.lease()) && work.kind() != Kind.CALLBACK)
            .toList();
    return sawTasks && (tasks.isEmpty() || tasks.stream().anyMatch(WatchedWork::goesOn));
  }

  private static boolean isOver(WatchedWork helper) {
    WatchedLease lease = helper.lease();
    Thread thread = helper.thread();
    return lease == null || lease.hasEnded() || thread == null || !thread.isAlive();
  }

  /** Adds the work's finding, and returns whether it has one. */
  private boolean sample(
      WatchedWork work, long nowNanos, boolean helped, Inspection threads, List<Finding> findings) {
    Thread thread = work.thread();
    Finding finding =
        thread == null
            ? null
            : work.judge(nowNanos).sample(thread, nowNanos, maxSilence, helped, threads);
    return finding != null && work.thread() != null && findings.add(finding);
  }

  public boolean isClosed() {
    return closed;
  }

  /** Stops watching for good. */
  @Override
  public synchronized void close() {
    closed = true;
    watcher.remove(this);
    helpers.clear();
  }
}
