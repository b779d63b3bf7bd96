package io.baton.run.warm;

import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.AgentStatus;
import io.baton.run.os.ConnectionOwner;
import io.baton.run.os.WorkerProcess;
import io.baton.run.warm.WorkerHistory.Verdict;
import java.net.InetSocketAddress;
import java.net.URL;
import java.util.List;
import java.util.Optional;

/**
 * Watches the processes of a warm command whose hooks are URLs or signals, and reports if a hook
 * may not have reached all of them. A shell hook is responsible for that itself.
 *
 * <p>The process tree justifies a warning, and a restart at a demotion. A hook is repeated only if
 * a worker has also been seen to take a connection on the hook's port. Used by one thread at a
 * time.
 */
final class WorkerWatch {
  private static final String KEY = "workers";
  private static final int MAX_PROBES = 3;
  private static final int UNKNOWN = 0;

  private final AgentStatus status;
  private final boolean enabled;
  private final Optional<URL> url;
  private WorkerHistory history = new WorkerHistory();
  private int probes;

  /** The PID of the process whose workers serve the URL. */
  private int master = UNKNOWN;

  /** Whether a worker has been replaced since the last role change. */
  private boolean replaced;

  /** Whether the latest check has found several workers. */
  private boolean several;

  WorkerWatch(RoleSwitch onActive, RoleSwitch onPassive, AgentStatus status) {
    this.status = status;
    url = onPassive.url().or(onActive::url);
    enabled = url.isPresent() || onActive.signal().isPresent() || onPassive.signal().isPresent();
  }

  boolean isEnabled() {
    return enabled;
  }

  /** Forgets the workers of the previous instance of the command. */
  void onStart() {
    history = new WorkerHistory();
    probes = 0;
    master = UNKNOWN;
    replaced = false;
  }

  /** Records that a hook has changed the role. */
  void onRoleChange() {
    replaced = false;
    probes = 0;
    onHookRepeated();
  }

  /** Records that the hook of the current role has succeeded again. */
  void onHookRepeated() {
    if (enabled) {
      history.sample(WorkerProcess.findAll(), System.nanoTime());
      history.onHook();
    }
  }

  /**
   * Samples the workers, and raises or clears the warning.
   *
   * @param newWorkersHaveRole whether a worker starts in the command's current role
   * @return the verdict on the workers that are known to serve the URL; TRUSTED if none are known
   */
  Verdict check(boolean newWorkersHaveRole) throws InterruptedException {
    if (!enabled) {
      return Verdict.TRUSTED;
    }
    List<WorkerProcess> workers = WorkerProcess.findAll();
    history.sample(workers, System.nanoTime());
    if (master == UNKNOWN && url.isPresent() && !workers.isEmpty() && probes < MAX_PROBES) {
      probes++;
      master =
          ConnectionOwner.find(address(url.get()), workers)
              .map(WorkerProcess::parent)
              .orElse(UNKNOWN);
    }
    Verdict verdict = master == UNKNOWN ? history.judgeByAge() : history.judgeServers(master);
    if (verdict == Verdict.REPLACED && newWorkersHaveRole) {
      verdict = Verdict.TRUSTED;
    }
    replaced |= verdict == Verdict.REPLACED;
    several = verdict == Verdict.SEVERAL;
    if (several) {
      warn("the command has several worker processes, and a hook reaches only one process");
    } else if (replaced) {
      warn("a worker process was replaced, and the new one started without the role");
    } else {
      status.clear(KEY);
    }
    return master == UNKNOWN ? Verdict.TRUSTED : verdict;
  }

  /** Checks the workers, and returns whether there are several, whoever serves the URL. */
  boolean hasSeveral(boolean newWorkersHaveRole) throws InterruptedException {
    var _ = check(newWorkersHaveRole);
    return several;
  }

  /** Returns whether a worker is running that is too old to be a short task. */
  boolean hasLongLived() {
    history.sample(WorkerProcess.findAll(), System.nanoTime());
    return history.hasLongLived();
  }

  private static InetSocketAddress address(URL url) {
    return new InetSocketAddress(
        url.getHost(), url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
  }

  private void warn(String problem) {
    status.warn(
        KEY, Source.STOP, Kind.UNCHECKED, problem + "; use baton run --api instead of --warm");
  }
}
