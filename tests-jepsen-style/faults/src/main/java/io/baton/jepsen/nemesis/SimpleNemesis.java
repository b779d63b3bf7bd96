package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.Mode;
import java.util.Set;
import java.util.random.RandomGenerator;

/** A nemesis that is defined by a name and a function. */
record SimpleNemesis(String name, Set<Mode> modes, Action action) implements Nemesis {
  /** Creates a nemesis that applies to all group modes. */
  SimpleNemesis(String name, Action action) {
    this(name, ALL_MODES, action);
  }

  /** Injects the fault. */
  interface Action {
    ActiveFault inject(TestEnvironment env, RandomGenerator random) throws InterruptedException;
  }

  @Override
  public ActiveFault inject(TestEnvironment env, RandomGenerator random)
      throws InterruptedException {
    return action.inject(env, random);
  }
}
