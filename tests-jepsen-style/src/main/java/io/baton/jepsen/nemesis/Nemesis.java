package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.HostFaults;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.Mode;
import java.util.EnumSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Injects one kind of fault into a {@link TestEnvironment}. */
public interface Nemesis {
  /** All group modes. */
  Set<Mode> EVERY_MODE =
      Set.copyOf(
          EnumSet.of(
              Mode.MODE_ACTIVE_PASSIVE,
              Mode.MODE_N_ACTIVE,
              Mode.MODE_SHARDED,
              Mode.MODE_ALL_ACTIVE));

  /** Returns the name by which the nemesis is selected and counted, such as {@code kill-leader}. */
  String name();

  /** Returns why the nemesis cannot run on this machine, or an empty string if it can. */
  default String obstacle(HostFaults hosts) {
    return "";
  }

  /** Returns the group modes that the nemesis applies to. */
  default Set<Mode> modes() {
    return EVERY_MODE;
  }

  /** Injects a fault with a random target and severity. May block for about a second. */
  ActiveFault strike(TestEnvironment scene, RandomGenerator random) throws InterruptedException;
}
