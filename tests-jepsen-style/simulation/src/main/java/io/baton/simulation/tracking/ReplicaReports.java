package io.baton.simulation.tracking;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.replica.ReplicaReport;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the last report that each member has sent about its data, as it stands in the log. This is
 * what the coordinators have been told, whatever they have made of it.
 */
public final class ReplicaReports {
  private final Roster roster;

  // Both maps are keyed by the revision at which the member joined.
  private final Map<Long, ReplicaReport> earlierRounds = new HashMap<>();
  private final Map<Long, ReplicaReport> currentRound = new HashMap<>();

  public ReplicaReports(Roster roster) {
    this.roster = roster;
  }

  /** Records a round that is about to be applied for the first time. */
  public void onRound(Round round) {
    currentRound.forEach(
        (join, report) -> earlierRounds.merge(join, report, ReplicaReports::later));
    currentRound.clear();
    for (CommandRequest request : round.requests()) {
      if (request.command() instanceof AgentCommand.ReportReplica sent) {
        currentRound.merge(sent.joinRevision(), sent.report(), ReplicaReports::later);
      }
    }
  }

  /** Returns the member's last report that certainly precedes the events of the current round. */
  public ReplicaReport beforeRound(String group, String member) {
    return earlierRounds.getOrDefault(roster.joinRevision(group, member), ReplicaReport.NONE);
  }

  /** Returns the member's last report, including those of the current round. */
  public ReplicaReport latest(String group, String member) {
    return later(
        beforeRound(group, member),
        currentRound.getOrDefault(roster.joinRevision(group, member), ReplicaReport.NONE));
  }

  /**
   * Returns the member's last report before a grant. One of the current round came first if the
   * grant has compared that position.
   */
  public ReplicaReport before(HistoryEvent grant, String member) {
    ReplicaReport earlier = beforeRound(grant.group(), member);
    ReplicaReport latest = latest(grant.group(), member);
    boolean compared =
        latest.hasData()
            && grant.candidates().stream()
                .filter(each -> each.member().equals(member) && each.position() == latest.offset())
                .anyMatch(each ->
                    each.rule() == FailoverRule.BEHIND_OTHER_COPY
                        || latest.offset() != earlier.offset());
    return compared ? latest : earlier;
  }

  private static ReplicaReport later(ReplicaReport one, ReplicaReport other) {
    return other.sequence() > one.sequence() ? other : one;
  }
}
