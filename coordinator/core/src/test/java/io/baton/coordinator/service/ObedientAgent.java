package io.baton.coordinator.service;

import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/**
 * A fake agent that starts and stops its leases as assigned. Unlike {@link Agent} it keeps no
 * messages, so a test can have thousands. It reports only in {@link #respond}.
 */
final class ObedientAgent {
  final String id;
  private final Map<String, Long> joinRevisions = new HashMap<>();
  private final Map<String, Long> activeEpochs = new HashMap<>();
  private final Queue<ToAgent.Assignment> unanswered = new ArrayDeque<>();
  private final Queue<ObedientAgent> responders;
  private CoordinatorApi.AgentConnection connection;
  private long session;
  private long number;

  /**
   * Opens a session.
   *
   * @param responders receives this agent whenever it has something to respond to
   */
  ObedientAgent(String id, MemoryCoordinator leader, Queue<ObedientAgent> responders) {
    this.id = id;
    this.responders = responders;
    this.connection = open(leader);
  }

  void reconnect(MemoryCoordinator leader) {
    connection = open(leader);
    keepAlive();
  }

  private CoordinatorApi.AgentConnection open(MemoryCoordinator leader) {
    return leader.node.open(
        new OpenRequest(id, nextNumber(), session, "", "", false, false, false),
        new AgentStream() {
          @Override
          public void send(ToAgent message) {
            receive(message);
          }

          @Override
          public void close(RequestFailure why) {}
        });
  }

  private void receive(ToAgent message) {
    if (message instanceof ToAgent.Welcome welcome) {
      session = welcome.session();
    } else if (message instanceof ToAgent.CompleteSet set) {
      set.assignments().forEach(this::receive);
    } else if (message instanceof ToAgent.Assignment assignment) {
      joinRevisions.put(assignment.group(), assignment.joinRevision());
      unanswered.add(assignment);
      responders.add(this);
    }
  }

  long nextNumber() {
    return ++number;
  }

  long joinRevision(String group) {
    return joinRevisions.getOrDefault(group, 0L);
  }

  /** Returns the epoch under which the agent is active in each group. */
  Map<String, Long> activeEpochs() {
    return activeEpochs;
  }

  void send(FromAgent message) {
    connection.received(message);
  }

  void keepAlive() {
    send(new FromAgent.KeepAlive(nextNumber(), new TreeMap<>(), Map.of()));
  }

  void disconnect() {
    connection.closed();
  }

  void join(String group) {
    send(
        new FromAgent.Join(
            nextNumber(),
            group,
            id,
            id,
            "",
            List.of(),
            "",
            Map.of(),
            MemberLocation.UNKNOWN,
            true,
            true,
            MemberReadiness.READY,
            0,
            true,
            null,
            false));
  }

  /** Reports that the leases of the assignments so far have started or stopped. */
  void respond() {
    while (!unanswered.isEmpty()) {
      ToAgent.Assignment assignment = unanswered.remove();
      Long before = activeEpochs.remove(assignment.group());
      for (ToAgent.LeaseInstruction lease : assignment.leases()) {
        List<FromAgent.SlotEpoch> one =
            List.of(new FromAgent.SlotEpoch(lease.slot(), lease.epoch()));
        if (lease.revokeCause() != null || lease.releaseCause() != null) {
          report(assignment, List.of(), one);
          continue;
        }
        activeEpochs.put(assignment.group(), lease.epoch());
        if (before == null || before != lease.epoch()) {
          report(assignment, one, List.of());
        }
      }
    }
  }

  private void report(
      ToAgent.Assignment assignment,
      List<FromAgent.SlotEpoch> started,
      List<FromAgent.SlotEpoch> stopped) {
    send(
        new FromAgent.Report(
            assignment.group(),
            assignment.joinRevision(),
            MemberReadiness.READY,
            "",
            started,
            List.of(),
            stopped,
            0,
            0,
            false,
            new FromAgent.Releases(true, List.of(), Map.of()),
            null,
            null,
            Set.of(),
            null,
            0,
            null,
            null));
  }
}
