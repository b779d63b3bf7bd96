package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.Impairment;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Nemeses that make a service unhealthy while its process keeps running and renewing its session.
 */
final class HealthFaults {
  private HealthFaults() {}

  static List<Nemesis> all() {
    return List.of(
        new SimpleNemesis("ill-member", HealthFaults::failHealthCheck),
        new SimpleNemesis("hung-member", HealthFaults::hang));
  }

  /** Makes a member's health check fail. */
  private static ActiveFault failHealthCheck(TestEnvironment env, RandomGenerator random) {
    MemberProcess member = victim(env, random);
    member.failHealthCheck();
    return ActiveFault.until(member.id(), member::restoreHealth)
        .causing(env, Impairment.UNHEALTHY, member.id());
  }

  /** Stalls a member's monitored loop while its process stays responsive. */
  private static ActiveFault hang(TestEnvironment env, RandomGenerator random) {
    MemberProcess member = victim(env, random);
    member.hang();
    return ActiveFault.until(member.id(), member::restoreHealth)
        .causing(env, Impairment.UNHEALTHY, member.id());
  }

  private static MemberProcess victim(TestEnvironment env, RandomGenerator random) {
    MemberProcess member = VictimPicker.activeOrOther(env, random);
    if (!member.isRunning()) {
      throw new IllegalStateException(member.id() + " is not running");
    }
    return member;
  }
}
