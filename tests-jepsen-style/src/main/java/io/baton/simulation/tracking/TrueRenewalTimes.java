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
 * What each coordinator's notes (rule 5) would say if they were made in true time: when it applied
 * each session's last renewal, and how much time it lost (rule 6).
 */
public final class TrueRenewalTimes {
  /** A renewal: its number, its true time, and the time its coordinator had lost before. */
  public record Note(long number, long at, long lost) {}

  private static final Note NEVER = new Note(0, 0, 0);

  private final SimScheduler scheduler;
  private final Map<SimCoordinator, Map<Long, Note>> notes = new HashMap<>();
  private final Map<SimCoordinator, Long> lost = new HashMap<>();

  public TrueRenewalTimes(SimScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** A coordinator has applied a round. */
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

  /** A coordinator begins with a state from its disk, or goes on with another's. */
  public void adopted(SimCoordinator by, boolean restarted) {
    Map<Long, Note> mine = of(by);
    if (restarted) {
      mine.clear();
    }
    for (Session session : by.state().sessions()) {
      Note note = mine.get(session.id());
      if (note == null || note.number != session.renewalNumber()) {
        note(by, session);
      }
    }
  }

  private Map<Long, Note> of(SimCoordinator by) {
    return notes.computeIfAbsent(by, c -> new HashMap<>());
  }

  /** What a coordinator noted of a session. */
  public Note of(SimCoordinator by, long session) {
    return of(by).getOrDefault(session, NEVER);
  }

  /** A coordinator has certainly lost so much more. */
  void lose(SimCoordinator by, long nanos) {
    lost.merge(by, nanos, Long::sum);
  }

  /** The time that a coordinator certainly lost since the start. */
  public long lost(SimCoordinator by) {
    return lost.getOrDefault(by, 0L);
  }
}
