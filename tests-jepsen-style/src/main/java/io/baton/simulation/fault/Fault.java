package io.baton.simulation.fault;

import io.baton.simulation.GroupShapes;
import io.baton.simulation.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A failure or an operator action, with its target and its duration or amount. The text form looks like {@code crash n1 for 3s}.
 * @param target a node ({@code n1}, {@code m2}), a role that is resolved when the fault is injected ({@code leader}, {@code holder}), or a link ({@code n1>n2} for one direction, {@code n1-n2} for both). An end of a link can also be all coordinators ({@code *}) or all {@code agents}.
 * @param amount the duration, TTL or count, in the unit of the fault's kind
 */
public record Fault(Kind kind, String target, long amount) {
  /**
   * The meaning of a fault's amount, and the keyword that precedes the amount in the text form.
   */
  enum Unit {
    NONE(""),
    MILLIS(" for "),
    TTL(" to "),
    TIMES(" times ");

    private final String word;

    Unit(String word) {
      this.word = word;
    }

    String word() {
      return word;
    }
  }

  /**
   * The type of target that a kind of fault applies to.
   */
  enum Victims {
    NOBODY,
    PROCESS,
    COORDINATOR,
    AGENT,
    PEER_LINK,
    AGENT_LINK
  }

  /**
   * The kinds of fault. Each has a target type, a unit, and a maximum duration in multiples of the scenario's TTL.
   */
  public enum Kind {
    PAUSE(Victims.PROCESS, Unit.MILLIS, 3),
    SUSPEND(Victims.PROCESS, Unit.MILLIS, 2),
    CRASH(Victims.PROCESS, Unit.MILLIS, 3),
    /**
     * Crashes a coordinator and also discards the unsynced tail of its log.
     */
    POWER_OFF(Victims.COORDINATOR, Unit.MILLIS, 3),
    CUT(Victims.PEER_LINK, Unit.MILLIS, 2),
    UNPLUG(Victims.AGENT_LINK, Unit.MILLIS, 2),
    RESET(Victims.AGENT, Unit.NONE, 0),
    LAG(Victims.NOBODY, Unit.MILLIS, 1),
    STALL(Victims.COORDINATOR, Unit.MILLIS, 2),
    /**
     * Starts a second process with the same member ID. Its proof of death, if any, comes from a different directory.
     */
    TWIN(Victims.AGENT, Unit.MILLIS, 3),
    SWITCHOVER(Victims.NOBODY, Unit.NONE, 0),
    TTL(Victims.NOBODY, Unit.TTL, 0),
    RECREATE(Victims.NOBODY, Unit.TTL, 0),
    RESIGN(Victims.AGENT, Unit.NONE, 0),
    CLOSE(Victims.AGENT, Unit.MILLIS, 3),
    TRANSFER(Victims.NOBODY, Unit.NONE, 0),
    /**
     * Changes the leader after each of the next log entries.
     */
    DEPOSE(Victims.NOBODY, Unit.TIMES, 0),
    /**
     * Disrupts all coordinators at once.
     */
    BLACKOUT(Victims.NOBODY, Unit.MILLIS, 2),
    /**
     * Makes a member's health checks fail.
     */
    UNFIT(Victims.AGENT, Unit.MILLIS, 3),
    /**
     * Makes the health checks of all members of one group fail.
     */
    UNFIT_ALL(Victims.NOBODY, Unit.MILLIS, 3),
    /**
     * Makes a member report that it is catching up on its data.
     */
    CATCH_UP(Victims.AGENT, Unit.MILLIS, 3),
    DRAIN(Victims.AGENT, Unit.MILLIS, 3),
    /**
     * Drains an agent's host, including all other members on that host.
     */
    DRAIN_HOST(Victims.AGENT, Unit.MILLIS, 3),
    /**
     * An operator pauses one group or the whole cluster.
     */
    HOLD_STILL(Victims.NOBODY, Unit.MILLIS, 4),
    FAILOVER(Victims.NOBODY, Unit.NONE, 0),
    REVOKE(Victims.NOBODY, Unit.NONE, 0),
    /**
     * Changes the policy of a group.
     */
    POLICY(Victims.NOBODY, Unit.NONE, 0),
    /**
     * Suspends an agent's machine and makes the clock that measures suspensions unreadable.
     */
    LOSE_CLOCK(Victims.AGENT, Unit.MILLIS, 2),
    /**
     * Makes thread creation fail for an agent's next callbacks.
     */
    STARVE(Victims.AGENT, Unit.TIMES, 0),
    /** An operator forces a pending handover, and starts one first if there is none. */
    FORCE(Victims.NOBODY, Unit.NONE, 0),
    /** An operator aborts a pending handover, and starts one first if there is none. */
    ABORT(Victims.NOBODY, Unit.NONE, 0),
    /**
     * An operator starts a switchover that does not wait for the holder.
     */
    FORCE_SWITCHOVER(Victims.NOBODY, Unit.NONE, 0),
    /** The service reports that it has failed. */
    FAIL(Victims.AGENT, Unit.NONE, 0);

    private final Victims victims;
    private final Unit unit;
    private final int ttls;

    Kind(Victims victims, Unit unit, int ttls) {
      this.victims = victims;
      this.unit = unit;
      this.ttls = ttls;
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Victims victims() {
      return victims;
    }

    Unit unit() {
      return unit;
    }

    static Kind of(String word) {
      for (Kind kind : values()) {
        if (kind.word().equals(word)) {
          return kind;
        }
      }
      throw new IllegalArgumentException("unknown fault: " + word);
    }

    /**
     * Returns the possible targets in a scenario. Important targets are repeated so that they are chosen more often.
     */
    List<String> targets(Scenario scenario) {
      List<String> coordinators = names("n", scenario.coordinators());
      List<String> agents = names("m", scenario.agents());
      List<String> all = new ArrayList<>();
      switch (victims) {
        case NOBODY -> all.add("");
        case PROCESS -> {
          all.addAll(somebody(coordinators, "leader"));
          if (scenario.strikesAgents()) {
            all.addAll(somebody(agents, "holder"));
          }
        }
        case COORDINATOR -> all.addAll(somebody(coordinators, "leader"));
        case AGENT -> all.addAll(somebody(agents, "holder"));
        case PEER_LINK -> peerLinks(coordinators, all);
        case AGENT_LINK -> {
          if (scenario.strikesAgents()) {
            agentLinks(agents, coordinators, all);
          }
          if (scenario.shapes() == GroupShapes.ANY) {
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

    private static List<String> somebody(List<String> each, String important) {
      List<String> all = new ArrayList<>(each);
      each.forEach(name -> all.add(important));
      return all;
    }

    private static void peerLinks(List<String> coordinators, List<String> all) {
      for (String one : coordinators) {
        all.addAll(List.of("leader-*", one + "-*", one + ">*", "*>" + one));
      }
      all.addAll(List.of("leader>*", "*>leader"));
      for (int i = 1; i < coordinators.size(); i++) {
        String a = coordinators.get(i - 1);
        String b = coordinators.get(i);
        all.addAll(List.of(a + "-" + b, a + ">" + b, b + ">" + a));
      }
    }

    private static void agentLinks(
        List<String> agents, List<String> coordinators, List<String> to) {
      for (String agent : somebody(agents, "holder")) {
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
   * @param choice an arbitrary number that selects the target
   * @param permille the duration in permille of the kind's maximum, from 20 to 1020; it also selects a TTL or count
   */
  static Fault of(Kind kind, Scenario scenario, int choice, int permille) {
    List<String> targets = kind.targets(scenario);
    long amount =
        switch (kind.unit) {
          case NONE -> 0;
          case MILLIS -> permille * scenario.ttlMillis() * kind.ttls / 1000;
          case TTL -> 1_000L * (1 + permille % 5);
          case TIMES -> 1 + permille % 12;
        };
    return new Fault(kind, targets.get(Math.floorMod(choice, targets.size())), amount);
  }

  /**
   * Returns the duration in milliseconds, or 0 if the fault has no duration.
   */
  long lasts() {
    return kind.unit == Unit.MILLIS ? amount : 0;
  }

  @Override
  public String toString() {
    String whom = target.isEmpty() ? "" : " " + target;
    String value =
        switch (kind.unit) {
          case NONE -> "";
          case MILLIS, TTL -> FaultSchedule.seconds(amount);
          case TIMES -> Long.toString(amount);
        };
    return kind.word() + whom + kind.unit.word + value;
  }
}
