package io.baton.simulation.fault;

import io.baton.simulation.fault.Fault.Kind;
import java.util.ArrayList;
import java.util.List;

/** Which faults a scenario has, the frequent ones more than once. */
public record FaultMix(List<Kind> kinds) {
  private static final List<Kind> USUAL = List.of(Kind.CRASH, Kind.PAUSE, Kind.CUT, Kind.UNPLUG);

  private static final List<Kind> PLANNED =
      List.of(
          Kind.SWITCHOVER,
          Kind.SWITCHOVER,
          Kind.DRAIN,
          Kind.DRAIN_HOST,
          Kind.FORCE_SWITCHOVER,
          Kind.FORCE,
          Kind.ABORT,
          Kind.ABORT,
          Kind.CLOSE,
          Kind.RESIGN);

  /** Everything. */
  public static final FaultMix ALL =
      of(
          USUAL,
          USUAL,
          USUAL,
          List.of(Kind.STALL, Kind.LAG, Kind.POWER_OFF, Kind.SUSPEND, Kind.SWITCHOVER),
          List.of(Kind.STALL, Kind.LAG, Kind.TTL, Kind.RESET, Kind.TWIN, Kind.TTL),
          List.of(Kind.RECREATE, Kind.TRANSFER, Kind.DEPOSE, Kind.LOSE_CLOCK, Kind.STARVE),
          List.of(Kind.RESIGN, Kind.CLOSE, Kind.BLACKOUT));

  /** What happens to coordinators, while agents and the way to them are well. */
  public static final FaultMix COORDINATORS =
      of(
          List.of(Kind.CRASH, Kind.PAUSE, Kind.CUT, Kind.POWER_OFF, Kind.SUSPEND, Kind.STALL),
          List.of(Kind.CRASH, Kind.PAUSE, Kind.STALL, Kind.TRANSFER, Kind.BLACKOUT));

  /** What keeps a leader and all agents from each other. */
  public static final FaultMix LEADERS_LINKS = of(List.of(Kind.UNPLUG, Kind.UNPLUG, Kind.TRANSFER));

  /** Everything, and what operators and the services themselves do to groups of any mode. */
  public static final FaultMix OPERATED =
      of(
          ALL.kinds,
          List.of(Kind.UNFIT, Kind.CATCH_UP, Kind.DRAIN, Kind.DRAIN_HOST, Kind.HOLD_STILL),
          List.of(Kind.UNFIT, Kind.CATCH_UP, Kind.DRAIN, Kind.FAILOVER, Kind.REVOKE, Kind.POLICY),
          List.of(Kind.POLICY, Kind.RECREATE, Kind.SWITCHOVER, Kind.RESIGN, Kind.UNFIT_ALL));

  /** Everything in {@link #OPERATED}, with planned handovers making up half of the faults. */
  public static final FaultMix HANDOVERS =
      of(OPERATED.kinds, PLANNED, PLANNED, PLANNED, PLANNED, List.of(Kind.FAIL, Kind.FAIL));

  /** Whether agents and the way to them have troubles of their own. */
  public boolean strikesAgents() {
    return kinds.stream().anyMatch(kind -> kind.victims() == Fault.Victims.AGENT);
  }

  @SafeVarargs
  private static FaultMix of(List<Kind>... parts) {
    List<Kind> kinds = new ArrayList<>();
    for (List<Kind> part : parts) {
      kinds.addAll(part);
    }
    return new FaultMix(List.copyOf(kinds));
  }
}
