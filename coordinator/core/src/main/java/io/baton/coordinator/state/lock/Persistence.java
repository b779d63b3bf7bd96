package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.model.Member;

/**
 * What makes a claim persistent: for how long it may outlive its session, and the process that
 * holds it. The process is named here because its session and membership may be gone when it
 * releases the claim, or when its death is proved.
 *
 * @param agent the holder's agent, which keeps its ID across sessions
 * @param directory the ID of the holder's state directory, or empty if it has none
 * @param millis the time from the grant, or from the latest extension, until the claim may end
 * @param endMillis the wall-clock time at which that time should be over
 * @param extension the agent's number for the latest extension, or 0 if there was none
 */
public record Persistence(
    String agent,
    String member,
    String directory,
    String incarnation,
    long millis,
    long endMillis,
    long extension) {
  static Persistence of(Session session, Member holder, long millis, long atMillis) {
    return new Persistence(
        session.agent(),
        holder.id(),
        holder.directory(),
        holder.incarnation(),
        millis,
        atMillis + millis,
        0);
  }

  Persistence extended(long number, long byMillis, long atMillis) {
    return new Persistence(
        agent, member, directory, incarnation, byMillis, atMillis + byMillis, number);
  }
}
