package io.baton.bridge;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * An {@link OldElection} for services whose old instances take a ShedLock lock for each run of a
 * job. This instance leads once it holds all of the locks. It keeps extending them, so the old
 * instances skip their runs.
 */
public final class ShedLockElection implements OldElection {
  private final ExtensibleLockProvider provider;
  private final List<String> names;
  private final Duration term;

  /**
   * Creates an election on a set of ShedLock locks.
   *
   * @param provider a provider for the lock store that the old instances use
   * @param names the lock names of all jobs
   * @param term how long the locks remain held after this instance dies or is paused. It takes the
   *     place of {@code lockAtMostFor}, so pass the longest one of the jobs
   * @throws IllegalArgumentException if {@code names} is empty
   */
  public ShedLockElection(ExtensibleLockProvider provider, List<String> names, Duration term) {
    if (names.isEmpty()) {
      throw new IllegalArgumentException("names: at least one lock name is required");
    }
    this.provider = provider;
    this.names = names.stream().distinct().toList();
    this.term = term;
  }

  @Override
  public Candidacy enter() {
    return RenewedCandidacy.start(new LockSet(), term);
  }

  private final class LockSet implements RenewedCandidacy.LeaderRecord {
    private final Map<String, SimpleLock> held = new HashMap<>();
    private boolean hasLed;

    /**
     * Acquires or extends every lock. A lock that could not be extended is not acquired again until
     * the next call, so that the caller notices the loss.
     */
    @Override
    public boolean tryAcquire() {
      for (String name : names) {
        SimpleLock previous = held.get(name);
        Optional<SimpleLock> current =
            previous == null
                ? provider.lock(
                    new LockConfiguration(ClockProvider.now(), name, term, Duration.ZERO))
                : previous.extend(term, Duration.ZERO);
        current.ifPresentOrElse(lock -> held.put(name, lock), () -> held.remove(name));
      }
      boolean all = held.size() == names.size();
      hasLed |= all;
      if (!hasLed) {
        // Release the partial set, so that old instances keep running these jobs until this
        // instance can acquire all of the locks.
        release();
      }
      return all;
    }

    /**
     * Releases only the locks that can still be extended, because some providers unlock a lock
     * regardless of who holds it.
     */
    @Override
    public void release() {
      List<SimpleLock> all = List.copyOf(held.values());
      held.clear();
      all.forEach(lock -> lock.extend(term, Duration.ZERO).ifPresent(SimpleLock::unlock));
    }
  }
}
