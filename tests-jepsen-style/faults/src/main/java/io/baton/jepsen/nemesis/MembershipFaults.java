package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import java.util.random.RandomGenerator;

/** A nemesis that replaces a coordinator with a new one while other faults are active. */
final class MembershipFaults implements Nemesis {
  @Override
  public String name() {
    return "replace-coordinator";
  }

  @Override
  public ActiveFault inject(TestEnvironment env, RandomGenerator random) {
    CoordinatorReplacement replacement =
        new CoordinatorReplacement(env, VictimPicker.leaderOrOther(env, random));
    BackgroundTask work = BackgroundTask.start(name(), replacement::run);
    return ActiveFault.selfEnding(replacement.describe(), work::close);
  }
}
