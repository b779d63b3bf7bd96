package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Nemeses that make a service unhealthy while its process keeps running and renewing its session.
 */
final class HealthFaults {
  private HealthFaults() {}

  static List<Nemesis> all() {
    return List.of(
        new SimpleNemesis("ill-member", HealthFaults::fallIll),
        new SimpleNemesis("hung-member", HealthFaults::hang));
  }

  /** Makes a member's health check fail. */
  private static ActiveFault fallIll(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = victim(scene, random);
    member.fallIll();
    return ActiveFault.until(member.id(), member::well);
  }

  /** Stalls a member's monitored loop while its process stays responsive. */
  private static ActiveFault hang(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = victim(scene, random);
    member.hang();
    return ActiveFault.until(member.id(), member::well);
  }

  private static MemberProcess victim(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = VictimPicker.activeOrOther(scene, random);
    if (!member.isRunning()) {
      throw new IllegalStateException(member.id() + " is not running");
    }
    return member;
  }
}
