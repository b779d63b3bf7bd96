package io.baton.simulation.fault;

import io.baton.simulation.Feature;
import io.baton.simulation.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A failure or an operator action, with its target and its duration or amount. The text form looks
 * like {@code crash n1 for 3s}.
 *
 * @param target a node ({@code n1}, {@code m2}), a role that is resolved when the fault is injected
 *     ({@code leader}, {@code holder}, {@code standby}), or a link ({@code n1>n2} for one
 *     direction, {@code n1-n2} for both). An end of a link can also be all coordinators ({@code *})
 *     or all {@code agents}. A set of coordinators is {@code *}, {@code followers}, or a list such
 *     as {@code n1+n3}.
 * @param amount the duration, TTL or count, in the unit of the fault's kind
 */
public record Fault(Kind kind, String target, long amount) {
  /** The meaning of a fault's amount, and the keyword that precedes the amount in the text form. */
  enum Unit {
    NONE(""),
    MILLIS(" for "),
    TTL(" to "),
    TIMES(" times ");

    private final String keyword;

    Unit(String keyword) {
      this.keyword = keyword;
    }

    String keyword() {
      return keyword;
    }
  }

  /** The type of target that a kind of fault applies to. */
  enum TargetType {
    NONE,
    PROCESS,
    COORDINATOR,
    COORDINATORS,
    AGENT,
    PEER_LINK,
    AGENT_LINK,
    SINGLE_LINK
  }

  /**
   * The kinds of fault. Each has a target type, a unit, and a maximum duration in multiples of the
   * scenario's TTL.
   */
  public enum Kind {
    PAUSE(TargetType.PROCESS, Unit.MILLIS, 3),
    SUSPEND(TargetType.PROCESS, Unit.MILLIS, 2),
    CRASH(TargetType.PROCESS, Unit.MILLIS, 3),
    /** Crashes a coordinator and also discards the unsynced tail of its log. */
    POWER_OFF(TargetType.COORDINATOR, Unit.MILLIS, 3),
    /** Restarts a coordinator on an empty disk. */
    WIPE_DISK(TargetType.COORDINATOR, Unit.MILLIS, 1),
    /** Restarts a coordinator on a disk that it had earlier. */
    OLD_DISK(TargetType.COORDINATOR, Unit.MILLIS, 1),
    /** Destroys the disks of all coordinators, and restores the last backup on new ones. */
    RESTORE(TargetType.NONE, Unit.MILLIS, 1),
    /** Restarts the only coordinator on an empty disk. The operator restores it after the time. */
    LOSE_DISK(TargetType.NONE, Unit.MILLIS, 5),
    /** Makes a coordinator short of CPU time. */
    OVERLOAD(TargetType.COORDINATOR, Unit.MILLIS, 5),
    CUT(TargetType.PEER_LINK, Unit.MILLIS, 2),
    UNPLUG(TargetType.AGENT_LINK, Unit.MILLIS, 2),
    RESET(TargetType.AGENT, Unit.NONE, 0),
    LAG(TargetType.NONE, Unit.MILLIS, 1),
    STALL(TargetType.COORDINATOR, Unit.MILLIS, 2),
    /** No sync completes. */
    STALL_DISKS(TargetType.COORDINATORS, Unit.MILLIS, 6),
    /** A stall that also blocks Raft and the core thread. Only extensions are still served. */
    FREEZE_DISKS(TargetType.COORDINATORS, Unit.MILLIS, 6),
    /** Every sync takes a second. */
    SLOW_DISKS(TargetType.COORDINATORS, Unit.MILLIS, 6),
    /** Cuts one link of a coordinator in one direction. */
    CUT_LINK(TargetType.SINGLE_LINK, Unit.MILLIS, 6),
    /** Drops an agent's connections without telling either end. New connections work. */
    DROP(TargetType.AGENT, Unit.NONE, 0),
    /**
     * Starts a second process with the same member ID. Its proof of death, if any, comes from a
     * different directory.
     */
    TWIN(TargetType.AGENT, Unit.MILLIS, 3),
    SWITCHOVER(TargetType.NONE, Unit.NONE, 0),
    TTL(TargetType.NONE, Unit.TTL, 0),
    RECREATE(TargetType.NONE, Unit.TTL, 0),
    RESIGN(TargetType.AGENT, Unit.NONE, 0),
    CLOSE(TargetType.AGENT, Unit.MILLIS, 3),
    TRANSFER(TargetType.NONE, Unit.NONE, 0),
    /** Changes the leader after each of the next log entries. */
    DEPOSE(TargetType.NONE, Unit.TIMES, 0),
    /** Disrupts all coordinators at once. */
    BLACKOUT(TargetType.NONE, Unit.MILLIS, 2),
    /** Makes a member's health checks fail. */
    UNFIT(TargetType.AGENT, Unit.MILLIS, 3),
    /** Makes the health checks of all members of one group fail. */
    UNFIT_ALL(TargetType.NONE, Unit.MILLIS, 3),
    /** Makes a member report that it is catching up on its data. */
    CATCH_UP(TargetType.AGENT, Unit.MILLIS, 3),
    DRAIN(TargetType.AGENT, Unit.MILLIS, 3),
    /** Drains an agent's host, including all other members on that host. */
    DRAIN_HOST(TargetType.AGENT, Unit.MILLIS, 3),
    /** Drains an agent's zone, including all other members in that zone. */
    DRAIN_ZONE(TargetType.AGENT, Unit.MILLIS, 3),
    /** An operator pauses one group or the whole cluster. */
    HOLD_STILL(TargetType.NONE, Unit.MILLIS, 4),
    FAILOVER(TargetType.NONE, Unit.NONE, 0),
    REVOKE(TargetType.NONE, Unit.NONE, 0),
    /** Changes the policy of a group. */
    POLICY(TargetType.NONE, Unit.NONE, 0),
    /** Suspends an agent's machine and makes the clock that measures suspensions unreadable. */
    LOSE_CLOCK(TargetType.AGENT, Unit.MILLIS, 2),
    /** Makes thread creation fail for an agent's next callbacks. */
    STARVE(TargetType.AGENT, Unit.TIMES, 0),
    /** An operator forces a pending handover, and starts one first if there is none. */
    FORCE(TargetType.NONE, Unit.NONE, 0),
    /** An operator aborts a pending handover, and starts one first if there is none. */
    ABORT(TargetType.NONE, Unit.NONE, 0),
    /** An operator starts a switchover that does not wait for the holder. */
    FORCE_SWITCHOVER(TargetType.NONE, Unit.NONE, 0),
    /** The service reports that it has failed. */
    FAIL(TargetType.AGENT, Unit.NONE, 0),
    /** Makes a replica stop receiving the log, although it stays connected. */
    STALL_REPLICA(TargetType.AGENT, Unit.MILLIS, 6),
    /** Cuts a member off from the other members, but not from the coordinators. */
    ISOLATE(TargetType.AGENT, Unit.MILLIS, 6),
    /** Crashes a member's database, but not its agent. */
    CRASH_DATABASE(TargetType.AGENT, Unit.MILLIS, 2),
    /** Crashes a member's database, and deletes its data or replaces it with an old backup. */
    WIPE(TargetType.AGENT, Unit.MILLIS, 1),
    /** Switches a group between asynchronous and synchronous replication. */
    REPLICATION_MODE(TargetType.NONE, Unit.NONE, 0),
    /** The next callback of any agent takes this long. Only single faults use it. */
    SLOW_CALLBACK(TargetType.NONE, Unit.MILLIS, 0),
    /**
     * The next release finds a task that takes this long, despite interrupts. For single faults.
     */
    LONG_TASK(TargetType.NONE, Unit.MILLIS, 0),
    /** Crashes two thirds of the agents at once: the target, and those that follow it. */
    LOSE_SITE(TargetType.AGENT, Unit.MILLIS, 3),
    /** Restarts the members of the target's group one by one. Each is down for the duration. */
    DEPLOY(TargetType.AGENT, Unit.MILLIS, 3),
    /** An agent that has several groups leaves one of them, and joins it again later. */
    LEAVE(TargetType.AGENT, Unit.MILLIS, 2),
    /** Drops the connections from one coordinator to another's API port. Raft is not affected. */
    BLOCK_PORT(TargetType.PEER_LINK, Unit.MILLIS, 8),
    /**
     * Lets an agent reach only one follower, and cuts that follower off from the leader. Among
     * mixed faults, the agent's service usually fails meanwhile.
     */
    DETOUR(TargetType.AGENT, Unit.MILLIS, 8),
    /** Transfers the leadership once per second. */
    ROTATE(TargetType.NONE, Unit.MILLIS, 8),
    /**
     * Cuts all agents off from all coordinators. Among mixed faults, their links heal at different
     * times.
     */
    OUTAGE(TargetType.NONE, Unit.MILLIS, 5),
    /** Resumes restored groups and declares holders dead, whether or not they have stopped. */
    GIVE_UP(TargetType.NONE, Unit.NONE, 0);

    private final TargetType targetType;
    private final Unit unit;
    private final int maxTtls;

    Kind(TargetType targetType, Unit unit, int maxTtls) {
      this.targetType = targetType;
      this.unit = unit;
      this.maxTtls = maxTtls;
    }

    public String keyword() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    TargetType targetType() {
      return targetType;
    }

    Unit unit() {
      return unit;
    }

    static Kind of(String keyword) {
      for (Kind kind : values()) {
        if (kind.keyword().equals(keyword)) {
          return kind;
        }
      }
      throw new IllegalArgumentException("unknown fault: " + keyword);
    }

    /**
     * Returns the possible targets in a scenario. Important targets are repeated so that they are
     * chosen more often.
     */
    List<String> targets(Scenario scenario) {
      List<String> coordinators = names("n", scenario.setup().coordinators());
      List<String> agents = names("m", scenario.setup().agents());
      List<String> all = new ArrayList<>();
      switch (targetType) {
        case NONE -> all.add("");
        case PROCESS -> {
          all.addAll(withRole(coordinators, "leader"));
          if (scenario.hasAgentFaults()) {
            all.addAll(withRole(agents, "holder"));
          }
        }
        case COORDINATOR -> all.addAll(withRole(coordinators, "leader"));
        case AGENT -> all.addAll(withRole(agents, "holder"));
        case COORDINATORS -> addSets(coordinators, all);
        case SINGLE_LINK ->
            addSingleLinks(withRole(agents, "holder"), withRole(coordinators, "leader"), all);
        case PEER_LINK -> addPeerLinks(coordinators, all);
        case AGENT_LINK -> {
          if (scenario.hasAgentFaults()) {
            addAgentLinks(agents, coordinators, all);
          }
          if (scenario.has(Feature.MODES)) {
            all.addAll(List.of("holder-agents", "holder>agents", "agents>holder"));
          }
          all.addAll(List.of("agents-leader", "agents>leader"));
        }
      }
      return all;
    }

    private static List<String> names(String prefix, int count) {
      List<String> names = new ArrayList<>();
      for (int i = 1; i <= count; i++) {
        names.add(prefix + i);
      }
      return names;
    }

    private static List<String> withRole(List<String> each, String role) {
      List<String> all = new ArrayList<>(each);
      each.forEach(name -> all.add(role));
      return all;
    }

    private static void addSets(List<String> coordinators, List<String> all) {
      for (String each : coordinators) {
        List.copyOf(all).forEach(set -> all.add(set + "+" + each));
        all.add(each);
      }
      all.addAll(List.of("*", "*", "leader", "followers"));
    }

    private static void addSingleLinks(
        List<String> agents, List<String> coordinators, List<String> all) {
      for (String one : coordinators) {
        agents.forEach(agent -> all.addAll(List.of(agent + ">" + one, one + ">" + agent)));
        coordinators.stream()
            .filter(other -> !other.equals(one))
            .forEach(other -> all.add(one + ">" + other));
      }
    }

    private static void addPeerLinks(List<String> coordinators, List<String> all) {
      for (String coordinator : coordinators) {
        all.addAll(List.of("leader-*", coordinator + "-*", coordinator + ">*", "*>" + coordinator));
      }
      all.addAll(List.of("leader>*", "*>leader"));
      for (int i = 1; i < coordinators.size(); i++) {
        String a = coordinators.get(i - 1);
        String b = coordinators.get(i);
        all.addAll(List.of(a + "-" + b, a + ">" + b, b + ">" + a));
      }
    }

    private static void addAgentLinks(
        List<String> agents, List<String> coordinators, List<String> to) {
      for (String agent : withRole(agents, "holder")) {
        to.addAll(List.of(agent + "-*", agent + "-*", agent + ">*", "*>" + agent));
        to.addAll(List.of(agent + "-leader", agent + ">leader", "leader>" + agent));
      }
      for (String agent : agents) {
        coordinators.forEach(c -> to.add(agent + "-" + c));
      }
    }
  }

  /**
   * Creates a fault of the given kind.
   *
   * @param choice an arbitrary number that selects the target
   * @param permille the duration in permille of the kind's maximum, from 20 to 1020; it also
   *     selects a TTL or count
   */
  static Fault of(Kind kind, Scenario scenario, int choice, int permille) {
    List<String> targets = kind.targets(scenario);
    long amount =
        switch (kind.unit) {
          case NONE -> 0;
          case MILLIS -> permille * scenario.setup().ttlMillis() * kind.maxTtls / 1000;
          case TTL -> 1_000L * (1 + permille % 5);
          case TIMES -> 1 + permille % 12;
        };
    return new Fault(kind, targets.get(Math.floorMod(choice, targets.size())), amount);
  }

  /** Returns the duration in milliseconds, or 0 if the fault has no duration. */
  long durationMillis() {
    return kind.unit == Unit.MILLIS ? amount : 0;
  }

  @Override
  public String toString() {
    String targetText = target.isEmpty() ? "" : " " + target;
    String value =
        switch (kind.unit) {
          case NONE -> "";
          case MILLIS, TTL -> FaultSchedule.seconds(amount);
          case TIMES -> Long.toString(amount);
        };
    return kind.keyword() + targetText + kind.unit.keyword + value;
  }
}
