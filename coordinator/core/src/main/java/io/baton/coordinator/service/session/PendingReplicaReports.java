package io.baton.coordinator.service.session;

import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicatedData;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Proposes the replica reports that arrive with one stream's keepalives, with at most one in flight
 * per group. A failed report is repeated with the next keepalive. It does not close the stream as
 * other commands do, because an overloaded leader must keep renewing the session. Owned by the core
 * thread.
 */
final class PendingReplicaReports {
  private final AgentStreamRegistry.Core core;
  private final Map<String, AgentCommand.ReportReplica> waiting = new TreeMap<>();
  private final Set<String> inFlight = new TreeSet<>();

  PendingReplicaReports(AgentStreamRegistry.Core core) {
    this.core = core;
  }

  void onKeepAlive(long session, Map<String, ReplicaReport> reports) {
    reports.forEach((group, report) -> add(session, group, report));
    List.copyOf(waiting.keySet()).forEach(this::propose);
  }

  private void add(long session, String group, ReplicaReport report) {
    Member member = ReportedCommands.member(core.state(), session, group);
    ReplicatedData data = member == null ? null : core.state().requireGroup(group).replication();
    if (member != null && data != null && data.isNew(member, report)) {
      waiting.put(
          group, new AgentCommand.ReportReplica(session, group, member.joinRevision(), report));
    }
  }

  private void propose(String group) {
    AgentCommand.ReportReplica command = waiting.get(group);
    if (command == null || !inFlight.add(group)) {
      return;
    }
    ResponseHandler<Outcome> reply =
        new ResponseHandler<>() {
          @Override
          public void onResponse(Outcome outcome) {
            inFlight.remove(group);
            waiting.remove(group, command);
            propose(group);
          }

          @Override
          public void onFailure(RequestFailure why) {
            inFlight.remove(group);
          }
        };
    core.propose(List.of(CommandRequest.of(command)), List.of(reply));
  }
}
