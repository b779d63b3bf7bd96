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
 * Old instances take ShedLock's locks for each run. The bridge leads once it has all of them, and
 * keeps them: old instances skip their runs meanwhile.
 */
public final class ShedLockElection implements OldElection {
  private final ExtensibleLockProvider provider;
  private final List<String> names;
  private final Duration term;

  /**
   * The locks of those names.
   *
   * @param term how long they outlast an instance that dies
   */
  public ShedLockElection(ExtensibleLockProvider provider, List<String> names, Duration term) {
    if (names.isEmpty()) {
      throw new IllegalArgumentException("names: at least one is needed");
    }
    this.provider = provider;
    this.names = names.stream().distinct().toList();
    this.term = term;
  }

  @Override
  public Candidacy enter() {
    return RenewedCandidacy.start(new Rows(), term);
  }

  private final class Rows implements RenewedCandidacy.Seat {
    private final Map<String, SimpleLock> held = new HashMap<>();
    private boolean led;

    /** One that was lost is taken again only the next time, so that the loss is seen. */
    @Override
    public boolean hold() {
      for (String name : names) {
        SimpleLock before = held.get(name);
        Optional<SimpleLock> now =
            before == null
                ? provider.lock(
                    new LockConfiguration(ClockProvider.now(), name, term, Duration.ZERO))
                : before.extend(term, Duration.ZERO);
        now.ifPresentOrElse(lock -> held.put(name, lock), () -> held.remove(name));
      }
      boolean all = held.size() == names.size();
      led |= all;
      if (!led) {
        // Old instances go on with these jobs until it can have the others as well.
        leave();
      }
      return all;
    }

    /** Some providers unlock whoever has the lock: only what is still ours is given back. */
    @Override
    public void leave() {
      List<SimpleLock> all = List.copyOf(held.values());
      held.clear();
      all.forEach(lock -> lock.extend(term, Duration.ZERO).ifPresent(SimpleLock::unlock));
    }
  }
}
