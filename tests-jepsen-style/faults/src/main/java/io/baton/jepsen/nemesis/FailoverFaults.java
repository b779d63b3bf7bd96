package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.net.CoordinatorPort;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.uptime.HolderFailure.Kind;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Nemeses that make a holder fail in a group that fails over automatically. Most of them first
 * obstruct the report of the failure, or the votes on the expiry, but leave the log working.
 */
final class FailoverFaults {
  private static final Set<Mode> MODES =
      Set.of(Mode.MODE_ACTIVE_PASSIVE, Mode.MODE_N_ACTIVE, Mode.MODE_SHARDED);

  /** The failures after which the holder's agent keeps asking for extensions. */
  private static final List<Kind> ALIVE = List.of(Kind.ILL, Kind.HUNG, Kind.FAILED, Kind.REVOKED);

  private FailoverFaults() {}

  /** Returns the nemeses, which pick their holder from the given groups. */
  static List<Nemesis> all(Predicate<GroupPlan> groups) {
    return List.of(
        new SimpleNemesis(
            "strand-holder", MODES, (s, r) -> strand(s, holder(s, groups, r), Optional.empty(), r)),
        new SimpleNemesis(
            "kill-without-api", MODES, (s, r) -> killWithoutApi(s, holder(s, groups, r), r)),
        new SimpleNemesis(
            "strand-holder-by-port",
            MODES,
            (s, r) ->
                strand(
                    s,
                    holder(s, groups, r),
                    Optional.of(VictimPicker.pick(List.of(CoordinatorPort.values()), r)),
                    r)),
        new SimpleNemesis(
            Nemeses.FAIL_HOLDER,
            MODES,
            (s, r) -> fail(s, holder(s, groups, r), List.of(Kind.values()), "", () -> {}, r)));
  }

  /**
   * Lets a holder reach only one follower, cuts that follower off from the leader, and makes the
   * holder fail.
   *
   * @param port the only port that is blocked between the follower and the leader, if any
   */
  private static ActiveFault strand(
      TestEnvironment env,
      MemberProcess holder,
      Optional<CoordinatorPort> port,
      RandomGenerator random) {
    List<String> all = NetworkFaults.coordinators(env);
    String leader = env.cluster().id(VictimPicker.leader(env, random));
    String follower = VictimPicker.pick(NetworkFaults.others(all, leader), random);
    FaultRepair link =
        port.map(only -> NetworkFaults.blockPort(env, only, follower, List.of(leader)))
            .orElseGet(() -> env.network().partition(List.of(follower), List.of(leader)));
    FaultRepair paths =
        env.network().partition(List.of(holder.id()), NetworkFaults.others(all, follower));
    String setting =
        " behind %s, which has no %s to %s"
            .formatted(follower, port.map(only -> only + " port").orElse("link"), leader);
    return fail(env, holder, ALIVE, setting, FaultRepair.all(List.of(link, paths)), random);
  }

  /** Blocks the API port between the leader and all followers, and kills or freezes a holder. */
  private static ActiveFault killWithoutApi(
      TestEnvironment env, MemberProcess holder, RandomGenerator random) {
    String leader = env.cluster().id(VictimPicker.leader(env, random));
    List<String> followers = NetworkFaults.others(NetworkFaults.coordinators(env), leader);
    FaultRepair ports = NetworkFaults.blockPort(env, CoordinatorPort.API, leader, followers);
    String setting = " while " + leader + " has no API port to its followers";
    return fail(env, holder, List.of(Kind.DEAD, Kind.FROZEN), setting, ports, random);
  }

  private static MemberProcess holder(
      TestEnvironment env, Predicate<GroupPlan> groups, RandomGenerator random) {
    return VictimPicker.activeIn(env, groups, random);
  }

  /** Injects one of the failures, and returns a fault whose end also repairs the network. */
  private static ActiveFault fail(
      TestEnvironment env,
      MemberProcess holder,
      List<Kind> kinds,
      String setting,
      FaultRepair network,
      RandomGenerator random) {
    // An operator cannot revoke a slot of a sharded group.
    Kind kind =
        VictimPicker.pick(
            kinds.stream()
                .filter(each -> each != Kind.REVOKED || !holder.groupPlan().isSharded())
                .toList(),
            random);
    try {
      ActiveFault failure = inject(env, holder, kind, random);
      return ActiveFault.until(
          holder.id() + " " + kind + setting,
          () -> {
            network.repair();
            failure.end().run();
          });
    } catch (IllegalStateException hasExited) {
      network.repair();
      throw hasExited;
    }
  }

  private static ActiveFault inject(
      TestEnvironment env, MemberProcess holder, Kind kind, RandomGenerator random) {
    return switch (kind) {
      case DEAD -> ProcessFaults.kill(holder);
      case FROZEN -> ProcessFaults.freeze(holder);
      case REVOKED -> PolicyActions.revoke(env, holder, random);
      case FAILED -> OperatorActions.fail(holder);
      case ILL -> HealthFaults.failHealthCheck(env, holder);
      case HUNG -> HealthFaults.hang(env, holder);
    };
  }
}
