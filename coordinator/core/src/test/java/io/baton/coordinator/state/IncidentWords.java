package io.baton.coordinator.state;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.Recovery;
import io.baton.coordinator.state.incident.WorkTimes;
import java.util.List;
import java.util.OptionalLong;

/**
 * The commands and the output of a transcript that concern incidents. Times are in seconds.
 *
 * <pre>
 * > times G M stop=5 worked=11 stopped=12 start=9 started=14 earlier=2    a member's report
 * > incidents G                                                 prints them, oldest first
 * </pre>
 */
final class IncidentWords {
  private IncidentWords() {}

  static AgentCommand.ReportWorkTimes report(ScenarioWords words) {
    return new AgentCommand.ReportWorkTimes(
        words.word(1),
        words.word(2),
        new WorkTimes(
            words.option("stop", 0),
            1_000 * words.option("worked", 0),
            1_000 * words.option("stopped", 0),
            words.option("start", words.option("stop", 0)),
            1_000 * words.option("started", 0),
            1_000 * words.option("earlier", 0)));
  }

  static List<String> describe(ClusterState state, String group) {
    long now = state.incidents().nowMillis();
    List<String> lines =
        state.incidents().of(group).reversed().stream().map(each -> describe(each, now)).toList();
    return lines.isEmpty() ? List.of("  none") : lines;
  }

  private static String describe(Incident incident, long now) {
    Recovery recovery = incident.recovery();
    Recovery.Failure later = recovery.laterFailure();
    OptionalLong max = incident.maxDowntimeMillis(now);
    return "  %s %s down=%d..%s"
            .formatted(
                incident.origin().cause(),
                incident.origin().member(),
                incident.minDowntimeMillis(now) / 1_000,
                max.isPresent() ? Long.toString(max.getAsLong() / 1_000) : "?")
        + (incident.gap().isOpen() ? " ongoing" : "")
        + (incident.isPlanned(now) ? " planned" : "")
        + field("slots", incident.slots().bitCount(), 1)
        + field("stops", incident.earlier().count() + 1, 1)
        + field("restarts", recovery.restarts(), 0)
        + field("failed-starts", recovery.failedStarts(), 0)
        + (recovery.awaitedOperator() ? " withheld" : "")
        + field("next", recovery.successor(), "")
        + field("detail", incident.origin().detail(), "")
        + (later == null ? "" : " later=" + later.member() + ":" + later.detail());
  }

  private static String field(String name, Object value, Object usual) {
    return value.equals(usual) ? "" : " " + name + "=" + value;
  }
}
