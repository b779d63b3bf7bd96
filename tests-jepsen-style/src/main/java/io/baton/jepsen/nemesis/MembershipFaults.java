package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import java.util.random.RandomGenerator;

/** A coordinator is replaced by a new one, with whatever else goes on. */
final class MembershipFaults implements Nemesis {
  @Override
  public String name() {
    return "replace-coordinator";
  }

  @Override
  public ActiveFault strike(TestEnvironment scene, RandomGenerator random) {
    CoordinatorReplacement replacement =
        new CoordinatorReplacement(scene, VictimPicker.leaderOrOther(scene, random));
    BackgroundTask work = BackgroundTask.start(name(), replacement::run);
    return ActiveFault.settling(replacement.words(), work::close);
  }
}
