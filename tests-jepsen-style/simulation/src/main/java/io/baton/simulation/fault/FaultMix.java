package io.baton.simulation.fault;

import io.baton.simulation.Feature;
import io.baton.simulation.fault.Fault.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** The kinds of fault in a scenario. A kind is repeated to make it more frequent. */
public record FaultMix(List<Kind> kinds) {
  private static final List<Kind> COMMON = List.of(Kind.CRASH, Kind.PAUSE, Kind.CUT, Kind.UNPLUG);

  private static final List<Kind> GRAY =
      List.of(
          Kind.STALL_DISKS,
          Kind.FREEZE_DISKS,
          Kind.SLOW_DISKS,
          Kind.CUT_LINK,
          Kind.CUT_LINK,
          Kind.DROP);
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

  /** The default mix of process, disk, network, clock and basic operator faults. */
  public static final FaultMix ALL =
      of(
          COMMON,
          COMMON,
          COMMON,
          List.of(Kind.STALL, Kind.LAG, Kind.POWER_OFF, Kind.SUSPEND, Kind.SWITCHOVER),
          List.of(Kind.STALL, Kind.LAG, Kind.TTL, Kind.RESET, Kind.TWIN, Kind.TTL),
          List.of(Kind.RECREATE, Kind.TRANSFER, Kind.DEPOSE, Kind.LOSE_CLOCK, Kind.STARVE),
          List.of(Kind.RESIGN, Kind.CLOSE, Kind.BLACKOUT));

  /** Faults that affect only coordinators. Agents and their links stay healthy. */
  public static final FaultMix COORDINATORS =
      of(
          List.of(Kind.CRASH, Kind.PAUSE, Kind.CUT, Kind.POWER_OFF, Kind.SUSPEND, Kind.STALL),
          List.of(Kind.CRASH, Kind.PAUSE, Kind.STALL, Kind.TRANSFER, Kind.BLACKOUT));

  /** Faults that separate the leader from all agents. */
  public static final FaultMix LEADERS_LINKS = of(List.of(Kind.UNPLUG, Kind.UNPLUG, Kind.TRANSFER));

  /** The faults of a cluster with one coordinator, which also loses its disk. */
  public static final FaultMix LONE =
      of(
          List.of(Kind.CRASH, Kind.PAUSE, Kind.UNPLUG, Kind.POWER_OFF, Kind.STALL, Kind.RESET),
          List.of(Kind.CRASH, Kind.SWITCHOVER, Kind.TWIN, Kind.RESIGN, Kind.CLOSE),
          Collections.nCopies(6, Kind.LOSE_DISK));

  /** The loss of a site that has most of the agents, but no coordinator. */
  public static final FaultMix SITES = of(List.of(Kind.LOSE_SITE));

  /** No faults, apart from those of a scenario's features. */
  public static final FaultMix NONE = of();

  /** Returns this mix with the faults of the given features added. */
  public FaultMix with(Set<Feature> features) {
    List<Kind> all = new ArrayList<>(kinds);
    if (features.contains(Feature.REPLICATION) && !features.contains(Feature.MODES)) {
      // Every main group is replicated, and a database belongs to one agent and one group.
      all.removeAll(List.of(Kind.TWIN, Kind.RECREATE));
    }
    features.stream().sorted().forEach(each -> all.addAll(faultsOf(each).kinds));
    if (features.containsAll(Set.of(Feature.OUTAGES, Feature.RESTORES))) {
      all.addAll(Collections.nCopies(3, Kind.RESTORE));
    }
    return of(all);
  }

  private static FaultMix faultsOf(Feature feature) {
    return switch (feature) {
      case MODES ->
          of(
              List.of(Kind.UNFIT, Kind.CATCH_UP, Kind.DRAIN, Kind.DRAIN_HOST, Kind.HOLD_STILL),
              List.of(
                  Kind.UNFIT, Kind.CATCH_UP, Kind.DRAIN, Kind.FAILOVER, Kind.REVOKE, Kind.POLICY),
              List.of(Kind.POLICY, Kind.RECREATE, Kind.SWITCHOVER, Kind.RESIGN, Kind.UNFIT_ALL));
      case HANDOVERS -> of(PLANNED, PLANNED, PLANNED, PLANNED, List.of(Kind.FAIL, Kind.FAIL));
      case REPLICATION ->
          of(
              PLANNED,
              List.of(Kind.SWITCHOVER, Kind.SWITCHOVER, Kind.FAILOVER, Kind.REVOKE, Kind.POLICY),
              List.of(Kind.FAIL, Kind.UNFIT, Kind.HOLD_STILL, Kind.REPLICATION_MODE),
              Collections.nCopies(4, Kind.STALL_REPLICA),
              List.of(Kind.ISOLATE, Kind.ISOLATE, Kind.CRASH_DATABASE, Kind.CRASH_DATABASE),
              List.of(Kind.WIPE, Kind.WIPE));
      case ZONES -> of(Collections.nCopies(4, Kind.DRAIN_ZONE));
      case DISK_LOSS ->
          of(Collections.nCopies(5, Kind.WIPE_DISK), Collections.nCopies(3, Kind.OLD_DISK));
      case RESTORES -> of(List.of(Kind.RESTORE, Kind.RESTORE));
      case BUSY_COORDINATORS -> of(Collections.nCopies(5, Kind.OVERLOAD));
      case GRAY_FAILURES -> of(GRAY, GRAY);
      case BROKEN_MEMBERS -> of(List.of(Kind.SWITCHOVER, Kind.SWITCHOVER));
      case FAILING_WORK -> of(List.of(Kind.SWITCHOVER, Kind.DRAIN, Kind.DRAIN, Kind.HOLD_STILL));
      case BAD_SLOTS -> of(List.of(Kind.DEPLOY));
      case SEVERAL_GROUPS -> of(Collections.nCopies(4, Kind.LEAVE));
      case OUTAGES ->
          of(Collections.nCopies(10, Kind.OUTAGE), Collections.nCopies(6, Kind.GIVE_UP));
      case BLOCKED_PORTS ->
          of(
              Collections.nCopies(3, Kind.BLOCK_PORT),
              Collections.nCopies(3, Kind.DETOUR),
              List.of(Kind.ROTATE));
      case LOCKS, SUPERVISED, JOBS, WITNESSES, MINIMAL_AGENTS, FIVE_COORDINATORS -> of();
    };
  }

  /** Returns whether the mix includes faults that target agents. */
  public boolean hasAgentFaults() {
    return kinds.stream().anyMatch(kind -> kind.targetType() == Fault.TargetType.AGENT);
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
