package io.baton.coordinator.service;

import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A fake agent that sends the protocol messages a test asks for and records those it receives. */
public final class Agent {
  final String id;
  public RecordingStream stream = new RecordingStream();
  public CoordinatorApi.AgentConnection connection = new Unconnected();
  public String incarnation;
  public String directory = "";
  public List<String> deadIncarnations = List.of();
  public long streamNumber;
  public long keepalive;

  /** The readiness that reports carry. */
  public MemberReadiness readiness = MemberReadiness.READY;

  boolean handlesReleaseRequests;
  public boolean forOneCommand;
  boolean canUseRelay;
  boolean obeysOverdue = true;
  private long session;
  private long joinId;

  public Agent(String id) {
    this.id = id;
    this.incarnation = id + "-1";
  }

  /** Opens a new stream with the next stream number. */
  public RecordingStream connect(MemoryCoordinator server) {
    return connect(server, ++streamNumber, session());
  }

  public RecordingStream connect(MemoryCoordinator server, long number, long openSession) {
    stream = new RecordingStream();
    connection =
        server.node.open(
            new OpenRequest(
                id, number, openSession, "", "", forOneCommand, canUseRelay, obeysOverdue),
            stream);
    return stream;
  }

  /** Returns the session id from the latest Welcome message, or 0 if none has arrived yet. */
  public long session() {
    stream.all(ToAgent.Welcome.class).forEach(w -> session = w.session());
    return session;
  }

  public void keepAlive() {
    connection.received(new FromAgent.KeepAlive(++keepalive, new TreeMap<>(), Map.of()));
  }

  public long join(String group, String member) {
    connection.received(
        new FromAgent.Join(
            ++joinId,
            group,
            member,
            incarnation,
            directory,
            deadIncarnations,
            id + ":80",
            Map.of(),
            MemberLocation.UNKNOWN,
            true,
            true,
            MemberReadiness.READY,
            0,
            handlesReleaseRequests,
            null,
            false));
    return joinId;
  }

  public void started(long epoch) {
    report(List.of(new FromAgent.SlotEpoch(0, epoch)), List.of(), List.of());
  }

  public void stopped(long epoch) {
    report(List.of(), List.of(new FromAgent.SlotEpoch(0, epoch)));
  }

  public void lapsed(long epoch) {
    report(List.of(new FromAgent.Lapse(0, epoch, ChangeCause.LAPSED, "")), List.of());
  }

  public void report(List<FromAgent.Lapse> lapsed, List<FromAgent.SlotEpoch> stopped) {
    report(List.of(), lapsed, stopped);
  }

  private void report(
      List<FromAgent.SlotEpoch> started,
      List<FromAgent.Lapse> lapsed,
      List<FromAgent.SlotEpoch> stopped) {
    connection.received(
        new FromAgent.Report(
            Cluster.GROUP,
            joinRevision(),
            readiness,
            "",
            started,
            lapsed,
            stopped,
            0,
            0,
            false,
            new FromAgent.Releases(handlesReleaseRequests, List.of(), Map.of()),
            null,
            null,
            Set.of(),
            null,
            0,
            null,
            null));
  }

  /**
   * Returns the highest join revision in the assignments on the current stream, or 0 if there is
   * none.
   */
  public long joinRevision() {
    return stream.all(ToAgent.Assignment.class).stream()
        .mapToLong(ToAgent.Assignment::joinRevision)
        .max()
        .orElse(0);
  }

  public ToAgent.JoinAnswer joinAnswer() {
    return stream.last(ToAgent.JoinAnswer.class);
  }

  private static final class Unconnected implements CoordinatorApi.AgentConnection {
    @Override
    public void received(FromAgent message) {
      throw new AssertionError("not connected");
    }

    @Override
    public void closed() {}
  }
}
