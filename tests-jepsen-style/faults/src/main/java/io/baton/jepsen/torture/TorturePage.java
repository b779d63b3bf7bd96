package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.OutageLog;
import io.baton.jepsen.history.HistoryFile;
import io.baton.jepsen.report.Bar;
import io.baton.jepsen.report.BarKind;
import io.baton.jepsen.report.CheckSummary;
import io.baton.jepsen.report.FaultBand;
import io.baton.jepsen.report.Lane;
import io.baton.jepsen.report.RunTimeline;
import io.baton.jepsen.report.SummaryLine;
import io.baton.jepsen.report.ViolationMark;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Builds the {@link RunTimeline} of a run, which shows the leaders, the active members, the faults
 * and the violations over time. Performs no I/O.
 */
final class TorturePage {
  private final TortureResult result;
  private final HistoryFile history;
  private final List<Lane> lanes = new ArrayList<>();

  private TorturePage(TortureResult result, HistoryFile history) {
    this.result = result;
    this.history = history;
  }

  static RunTimeline of(
      TortureResult result,
      HistoryFile history,
      List<SummaryLine> summaryLines,
      List<CheckSummary> checks) {
    TorturePage page = new TorturePage(result, history);
    page.addCoordinatorLanes();
    result.env().members().forEach(page::addMemberLane);
    result.env().twins().forEach(page::addMemberLane);
    return new RunTimeline(
        "Baton torture test",
        result.durationNanos(),
        summaryLines,
        checks,
        page.lanes,
        result.faults().faults().stream()
            .map(f -> new FaultBand(f.name(), f.detail(), f.from(), f.until()))
            .toList(),
        result.findings().violations().stream()
            .map(v ->
                new ViolationMark(
                    v.checker(), v.text(), clamp(result, v.at()), clamp(result, v.at())))
            .toList());
  }

  private static long clamp(TortureResult result, long at) {
    return Math.max(0, Math.min(result.durationNanos(), at));
  }

  private void addCoordinatorLanes() {
    TreeMap<String, List<Bar>> bars = new TreeMap<>();
    List<LeaderLog.LeaderTerm> terms = result.leaderTerms();
    for (int i = 0; i < terms.size(); i++) {
      LeaderLog.LeaderTerm term = terms.get(i);
      long until = i + 1 < terms.size() ? terms.get(i + 1).from() : result.durationNanos();
      bars.computeIfAbsent(term.leader(), id -> new ArrayList<>())
          .add(
              new Bar(
                  clamp(result, term.from()),
                  Math.max(clamp(result, term.from()), clamp(result, until)),
                  BarKind.LEADER,
                  "term " + term.term(),
                  ""));
    }
    for (int i = 0; i < result.env().cluster().size(); i++) {
      String id = result.env().cluster().id(i);
      List<Bar> all = bars.getOrDefault(id, new ArrayList<>());
      addOutageBars(id, all);
      lanes.add(new Lane(id, "coordinators", all));
    }
  }

  private void addOutageBars(String host, List<Bar> bars) {
    for (OutageLog.Outage outage : result.env().outages().of(host)) {
      long until =
          outage.untilNanos() == Long.MAX_VALUE
              ? result.durationNanos()
              : sinceStart(outage.untilNanos());
      BarKind kind = outage.frozen() ? BarKind.FROZEN : BarKind.DOWN;
      bars.add(bar(sinceStart(outage.fromNanos()), until, kind, "", ""));
    }
  }

  private void addMemberLane(MemberProcess member) {
    List<Bar> bars = new ArrayList<>();
    for (ProcessLifetime lifetime : member.lifetimes()) {
      addLifetimeBars(lifetime, member.groupPlan(), bars);
    }
    addOutageBars(member.host(), bars);
    String heading = member.group() + " (" + GroupPlans.name(member.groupPlan().mode()) + ")";
    lanes.add(new Lane(member.host(), "members of " + heading, bars));
  }

  /**
   * Adds a WAITING bar from the process's first event to its exit, and the bars for its leases on
   * top.
   */
  private void addLifetimeBars(ProcessLifetime lifetime, GroupPlan groupPlan, List<Bar> bars) {
    if (lifetime.events().isEmpty()) {
      return;
    }
    long end =
        lifetime.endNanos() == Long.MAX_VALUE
            ? result.durationNanos()
            : sinceStart(lifetime.endNanos());
    bars.add(bar(sinceStart(lifetime.events().get(0).nanos()), end, BarKind.WAITING, "", ""));
    if (groupPlan.isSharded()) {
      addShardBars(lifetime, bars);
    } else {
      addRoleBars(lifetime, end, bars);
    }
  }

  /** Adds the bars for each lease that the process held. */
  private void addRoleBars(ProcessLifetime lifetime, long end, List<Bar> bars) {
    AgentEvent startEvent = null;
    for (AgentEvent event : lifetime.events()) {
      if (startEvent != null) {
        bars.add(roleBar(startEvent, sinceStart(event.nanos())));
      }
      startEvent = isRole(event) ? event : startEvent;
      if (event.kind() == AgentEvent.Kind.PASSIVE) {
        startEvent = null;
      }
    }
    if (startEvent != null) {
      bars.add(roleBar(startEvent, end));
    }
  }

  /** Adds one bar for each interval in which the process served the same set of slots. */
  private void addShardBars(ProcessLifetime lifetime, List<Bar> bars) {
    for (SlotBars.Interval served : SlotBars.of(lifetime, lifetime.endNanos())) {
      long until =
          served.untilNanos() == Long.MAX_VALUE
              ? result.durationNanos()
              : sinceStart(served.untilNanos());
      int count = served.slots().size();
      bars.add(
          bar(
              sinceStart(served.fromNanos()),
              until,
              BarKind.ACTIVE,
              served.describe(),
              count + (count == 1 ? " slot" : " slots")));
    }
  }

  private static boolean isRole(AgentEvent event) {
    return switch (event.kind()) {
      case ACTIVATING, ACTIVE, PASSIVATING -> true;
      default -> false;
    };
  }

  private Bar roleBar(AgentEvent startEvent, long until) {
    BarKind kind = startEvent.kind() == AgentEvent.Kind.ACTIVE ? BarKind.ACTIVE : BarKind.CHANGING;
    return bar(
        sinceStart(startEvent.nanos()),
        until,
        kind,
        (startEvent.slot() == 0 ? "" : "slot " + startEvent.slot() + ", ")
            + "epoch "
            + startEvent.epoch(),
        startEvent.kind() + " " + startEvent.detail("cause"));
  }

  private Bar bar(long from, long until, BarKind kind, String label, String tooltip) {
    long begin = clamp(result, from);
    return new Bar(begin, Math.max(begin, clamp(result, until)), kind, label, tooltip);
  }

  private long sinceStart(long nanos) {
    return history.sinceStart(nanos);
  }
}
