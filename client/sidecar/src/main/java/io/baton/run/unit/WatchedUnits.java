package io.baton.run.unit;

import io.baton.run.WatchedProgram;
import io.baton.run.os.ProcessInfo;
import io.baton.run.stuck.Instance;
import io.baton.run.stuck.Instance.Phase;
import io.baton.run.stuck.MainProcess;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Shows the units under a lease to the watch for hangs. An instance lasts as long as the units'
 * oldest process, because systemd and the administrator restart units too. Thread-safe.
 */
final class WatchedUnits implements WatchedProgram {
  private final ManagedUnits units;

  /** Null while the member holds no lease. */
  private @Nullable Phase phase;

  private Optional<ProcessInfo> oldest = Optional.empty();
  private OptionalLong ownStartNanos = OptionalLong.empty();
  private long startedAtNanos;

  WatchedUnits(ManagedUnits units) {
    this.units = units;
  }

  /** Records that the supervisor is starting the units. */
  synchronized void onStart() {
    phase = Phase.RUNNING;
    ownStartNanos = OptionalLong.of(System.nanoTime());
    oldest = Optional.empty();
  }

  synchronized void setPhase(@Nullable Phase next) {
    phase = next;
  }

  @Override
  public Optional<Instance> instance() {
    Optional<ProcessInfo> known;
    synchronized (this) {
      if (phase == null) {
        return Optional.empty();
      }
      known = oldest;
    }
    // A role change needs the lock, and so must not wait for these reads.
    Optional<ProcessInfo> same = known.flatMap(ProcessInfo::reread);
    Optional<ProcessInfo> current = same.or(() -> MainProcess.oldestOf(processes()));
    synchronized (this) {
      if (same.isEmpty() && current.isPresent() && phase == Phase.RUNNING) {
        startedAtNanos = ownStartNanos.orElseGet(System::nanoTime);
        ownStartNanos = OptionalLong.empty();
        oldest = current;
      }
      return current.isEmpty() || phase == null
          ? Optional.empty()
          : Optional.of(new Instance(startedAtNanos, phase));
    }
  }

  @Override
  public List<Integer> processes() {
    return units.pids().stream().map(Long::intValue).sorted().toList();
  }
}
