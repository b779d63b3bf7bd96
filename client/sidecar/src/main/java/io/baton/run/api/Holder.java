package io.baton.run.api;

import io.baton.run.os.Descendants;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ProcessMark;
import io.baton.run.os.Signal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A process of the command that may hold grants, and its descendants. Thread-safe.
 *
 * <p>The kernel forgets where an orphan came from, so this class records the descendants while the
 * process holds a grant. That record can be incomplete, and proves nothing by itself. The proof is
 * that every descendant which was missed must be below a child of one of the holder's ancestors,
 * and that this child is no older than the holder. The kernel does not show which ancestors adopt
 * orphans, so a {@link ProcessMark} tells their own children from the holder's.
 *
 * <p>If an orphan cannot be attributed, the whole command is restarted. Killing only the suspects
 * could remove a daemon that nothing restarts.
 */
final class Holder {
  /** Programs that only relay a request, so that another process does the work. */
  private static final Set<String> RELAYS = Set.of("curl", "wget", "nc", "ncat", "netcat", "socat");

  private static final long OBSERVE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final int MAX_STOP_ROUNDS = 20;
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  /** How long an unknown orphan, such as a health check, has to exit by itself. */
  private static final Duration ORPHAN_TIMEOUT = Duration.ofSeconds(1);

  private final ProcessInfo process;
  private final List<ProcessInfo> ancestors;
  private final Map<String, ProcessInfo> known = new HashMap<>();
  private long observedAtNanos = System.nanoTime() - OBSERVE_NANOS;
  private boolean hasHiddenProcess;
  private volatile boolean condemned;
  private final boolean marked;
  private final Orphans orphans;

  /** Creates a holder from a process and its ancestors, of which the guard is the last. */
  Holder(ProcessInfo process, List<ProcessInfo> ancestors) {
    this.process = process;
    this.ancestors = List.copyOf(ancestors);
    known.put(process.identity(), process);
    this.marked = mark();
    this.orphans = new Orphans(process, this.ancestors, this::isDescendant);
  }

  ProcessInfo process() {
    return process;
  }

  /** Records that one slot's work hangs, so that a kill is no failure of the other slots' work. */
  void condemn() {
    condemned = true;
  }

  boolean isCondemned() {
    return condemned;
  }

  Orphans orphans() {
    return orphans;
  }

  /** Leaves out a daemon, which has moved to a session of its own before it could be recorded. */
  private synchronized boolean isDescendant(ProcessInfo other) {
    return other.pid() != process.pid()
        && (known.containsKey(other.identity())
            || (other.session() == process.session()
                && ProcessMark.of(other.pid()).equals(OptionalInt.of(process.pid()))));
  }

  /** Returns whether all processes that the holder starts from now on have a holder's mark. */
  private boolean mark() {
    OptionalInt inherited = ProcessMark.of(process.pid());
    if (inherited.isEmpty()) {
      return false;
    }
    if (!isOwnChild(ancestors.get(0), process.pid())) {
      return true; // Another holder has to recognize this process as its orphan.
    }
    boolean all = ProcessMark.set(process.pid(), process.pid());
    recordDescendants();
    for (ProcessInfo each : known.values()) {
      if (ProcessMark.of(each.pid()).equals(inherited)) {
        all &= ProcessMark.set(each.pid(), process.pid()) || isGone(each);
      }
    }
    return all;
  }

  /** Returns whether the marks show that a process was not started by a holder below its parent. */
  private static boolean isOwnChild(ProcessInfo parent, int pid) {
    OptionalInt mark = ProcessMark.of(pid);
    return mark.isPresent()
        && (mark.getAsInt() == ProcessMark.NONE
            || mark.getAsInt() == pid
            || mark.equals(ProcessMark.of(parent.pid())));
  }

  boolean isAlive() {
    return !isGone(process);
  }

  /** A process that {@code /proc} has begun to hide is not gone. */
  static boolean isGone(ProcessInfo process) {
    return ProcessInfo.of(process.pid())
        .map(current -> current.exited() || current.startTicks() != process.startTicks())
        .orElseGet(() -> !ProcessInfo.exists(process.pid()));
  }

  /**
   * Records the current descendants, unless that was done a moment ago.
   *
   * @return false if the holder was found dead
   */
  synchronized boolean observe() {
    if (System.nanoTime() - observedAtNanos >= OBSERVE_NANOS) {
      observedAtNanos = System.nanoTime();
      recordDescendants();
    }
    return known.containsKey(process.identity());
  }

  private void recordDescendants() {
    known.values().removeIf(Holder::isGone);
    hasHiddenProcess = false;
    Deque<ProcessInfo> parents = new ArrayDeque<>(known.values());
    for (ProcessInfo parent = parents.poll(); parent != null; parent = parents.poll()) {
      Optional<List<Integer>> pids = ProcessInfo.childPids(parent.pid());
      if (isGone(parent)) {
        continue; // The list may be that of a process that has reused the PID.
      }
      hasHiddenProcess |= pids.isEmpty();
      for (int pid : pids.orElse(List.of())) {
        ProcessInfo child = ProcessInfo.of(pid).orElse(null);
        if (child == null) {
          hasHiddenProcess |= ProcessInfo.exists(pid);
        } else if (child.parent() == parent.pid()
            && !child.exited()
            && known.putIfAbsent(child.identity(), child) == null) {
          parents.add(child);
        }
      }
    }
  }

  /**
   * Kills the holder and its descendants, even if interrupted.
   *
   * @return empty once they are certainly gone, or else why the whole command has to be killed
   */
  synchronized Optional<String> kill() {
    // Stopped processes cannot fork, so the record becomes complete.
    Set<String> stopped = new HashSet<>();
    recordDescendants();
    for (int i = 0; i < MAX_STOP_ROUNDS && !stopped.containsAll(known.keySet()); i++) {
      stopped.addAll(known.keySet());
      known.values().forEach(each -> Descendants.signal(each, Signal.STOP));
      recordDescendants();
    }
    known.values().forEach(each -> Descendants.signal(each, Signal.KILL));
    if (RELAYS.contains(process.name().replaceAll("\\..*", ""))) {
      return Optional.of("another process works for " + process.name());
    } else if (hasHiddenProcess) {
      return Optional.of("/proc does not show all of its descendants");
    } else if (!await(() -> known.values().stream().allMatch(Holder::isGone), EXIT_TIMEOUT)) {
      return Optional.of("it could not be killed alone");
    } else if (!await(this::hasNoYoungOrphan, ORPHAN_TIMEOUT)) {
      return Optional.of("an orphaned process may be its descendant");
    }
    return Optional.empty();
  }

  /** Looks twice, because a list that changes while it is read can skip an entry. */
  private boolean hasNoYoungOrphan() {
    return IntStream.range(0, 2)
        .allMatch(_ -> ancestors.stream().allMatch(this::hasAdoptedNothing));
  }

  /** The guard starts no workers, so all of its young children are suspect, even unmarked ones. */
  private boolean hasAdoptedNothing(ProcessInfo ancestor) {
    boolean isGuard = ancestor.equals(ancestors.get(ancestors.size() - 1));
    Optional<List<Integer>> pids = ProcessInfo.childPids(ancestor.pid());
    if (isGone(ancestor)) {
      return !isGuard; // Its children have passed to a later ancestor.
    }
    return pids.isPresent()
        && pids.get().stream()
            .allMatch(pid ->
                ProcessInfo.of(pid).filter(this::isHarmless).isPresent()
                    || (marked && !isGuard && isOwnChild(ancestor, pid)));
  }

  /** The dead holder is a child too, until its parent has reaped it. */
  private boolean isHarmless(ProcessInfo child) {
    return child.identity().equals(process.identity()) || isOlder(child);
  }

  /** The clock's ticks are coarse, so an ancestor can have the holder's start time. */
  private boolean isOlder(ProcessInfo other) {
    return other.startTicks() < process.startTicks()
        || ancestors.stream().anyMatch(ancestor -> ancestor.identity().equals(other.identity()));
  }

  private static boolean await(BooleanSupplier condition, Duration timeout) {
    long startNanos = System.nanoTime();
    boolean interrupted = false;
    boolean met = condition.getAsBoolean();
    while (!met && System.nanoTime() - startNanos < timeout.toNanos()) {
      interrupted |= Thread.interrupted();
      LockSupport.parkNanos(RECHECK_NANOS);
      met = condition.getAsBoolean();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return met;
  }

  @Override
  public String toString() {
    return "process " + process.pid() + " (" + process.name() + ")";
  }
}
