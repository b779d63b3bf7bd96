package io.baton.coordinator.state;

/**
 * One change of the state, in a family with what changes by it. Where an event makes something that
 * is named by its revision (a session, a membership, an epoch), the name is the revision at which
 * the event stands.
 */
public sealed interface Event
    permits ClusterEvent, GroupEvent, MemberEvent, LeaseEvent, ReleaseEvent, AgreementEvent {
  /** How history tells it. Reads the state as it was before the event. */
  HistoryEventBuilder line(ClusterState before);

  /** The revision that it gets at least. */
  default long firstRevision() {
    return 0;
  }

  /** Leads it to the changes of its family. */
  void change(EventApplier evolution);
}
