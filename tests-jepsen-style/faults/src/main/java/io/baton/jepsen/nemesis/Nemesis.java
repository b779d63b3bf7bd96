package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.Mode;
import io.baton.testing.Need;
import java.util.EnumSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Injects one kind of fault into a {@link TestEnvironment}. */
public interface Nemesis {
  /** All group modes. */
  Set<Mode> ALL_MODES =
      Set.copyOf(
          EnumSet.of(
              Mode.MODE_ACTIVE_PASSIVE,
              Mode.MODE_N_ACTIVE,
              Mode.MODE_SHARDED,
              Mode.MODE_ALL_ACTIVE));

  /** Returns the name by which the nemesis is selected and counted, such as {@code kill-leader}. */
  String name();

  /** Returns what the nemesis needs on this machine. */
  default Set<Need> needs() {
    return Set.of();
  }

  /** Returns the group modes that the nemesis applies to. */
  default Set<Mode> modes() {
    return ALL_MODES;
  }

  /** Injects a fault with a random target and severity. May block for about a second. */
  ActiveFault inject(TestEnvironment env, RandomGenerator random) throws InterruptedException;
}
