package io.baton.simulation.tracking;

import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.Round;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Records, in true time, when each coordinator applied each session's last renewal (protocol rule 5), and for how long the coordinator's lease clock was stopped (protocol rule 6). This is the reference for the times that a coordinator records by its own clock.
 */
public final class TrueRenewalTimes {
  /**
   * An applied renewal.
   * @param number the renewal number
   * @param at the true time at which it was applied
   * @param lost the total time for which the coordinator's lease clock had been stopped by then
   */
  public record Note(long number, long at, long lost) {}

  private static final Note NEVER = new Note(0, 0, 0);

  private final SimScheduler scheduler;
  private final Map<SimCoordinator, Map<Long, Note>> notes = new HashMap<>();
  private final Map<SimCoordinator, Long> lost = new HashMap<>();

  public TrueRenewalTimes(SimScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Records the renewals in a round that a coordinator has applied.
   */
  public void applied(SimCoordinator by, Round round) {
    for (Renewal renewal : round.renewals()) {
      Session session = by.state().session(renewal.session());
      if (session != null && !session.superseded()) {
        note(by, session);
      }
    }
    for (CommandRequest request : round.requests()) {
      if (request.command() instanceof AgentCommand.Join join) {
        Session session = by.state().session(join.session());
        if (session != null && join.member().equals(session.memberships().get(join.group()))) {
          note(by, session);
        }
      }
    }
  }

  private void note(SimCoordinator by, Session session) {
    of(by).put(session.id(), new Note(session.renewalNumber(), scheduler.now(), lost(by)));
  }

  /**
   * Records the sessions in a snapshot that a coordinator has loaded, either from its own disk after a restart or from the leader.
   */
  public void adopted(SimCoordinator by, boolean restarted) {
    Map<Long, Note> mine = of(by);
    if (restarted) {
      mine.clear();
    }
    for (Session session : by.state().sessions()) {
      Note previous = mine.get(session.id());
      if (previous == null || previous.number != session.renewalNumber()) {
        note(by, session);
      }
    }
  }

  private Map<Long, Note> of(SimCoordinator by) {
    return notes.computeIfAbsent(by, c -> new HashMap<>());
  }

  /**
   * Returns the last renewal of a session that a coordinator has applied.
   */
  public Note of(SimCoordinator by, long session) {
    return of(by).getOrDefault(session, NEVER);
  }

  /**
   * Adds time during which a coordinator's lease clock was certainly stopped.
   */
  void lose(SimCoordinator by, long nanos) {
    lost.merge(by, nanos, Long::sum);
  }

  /**
   * Returns the total time for which a coordinator's lease clock was certainly stopped.
   */
  public long lost(SimCoordinator by) {
    return lost.getOrDefault(by, 0L);
  }
}
