package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import java.util.List;
import java.util.random.RandomGenerator;

/** Services that are not fit, though their processes live and their sessions renew. */
final class HealthFaults {
  private HealthFaults() {}

  static List<Nemesis> all() {
    return List.of(
        new SimpleNemesis("ill-member", HealthFaults::fallIll),
        new SimpleNemesis("hung-member", HealthFaults::hang));
  }

  /** Its check fails. */
  private static ActiveFault fallIll(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = victim(scene, random);
    member.fallIll();
    return ActiveFault.until(member.id(), member::well);
  }

  /** Its loop stands still while the process answers. */
  private static ActiveFault hang(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = victim(scene, random);
    member.hang();
    return ActiveFault.until(member.id(), member::well);
  }

  private static MemberProcess victim(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = VictimPicker.activeOrOther(scene, random);
    if (!member.isRunning()) {
      throw new IllegalStateException(member.id() + " is dead already");
    }
    return member;
  }
}
