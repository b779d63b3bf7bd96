package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.Mode;
import java.util.Set;
import java.util.random.RandomGenerator;

/** A nemesis that needs nothing but a few lines. */
record SimpleNemesis(String name, Set<Mode> modes, Action action) implements Nemesis {
  /** One for every mode. */
  SimpleNemesis(String name, Action action) {
    this(name, EVERY_MODE, action);
  }

  /** What it does. */
  interface Action {
    ActiveFault strike(TestEnvironment scene, RandomGenerator random) throws InterruptedException;
  }

  @Override
  public ActiveFault strike(TestEnvironment scene, RandomGenerator random)
      throws InterruptedException {
    return action.strike(scene, random);
  }
}
