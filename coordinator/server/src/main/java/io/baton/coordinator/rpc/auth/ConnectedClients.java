package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchLeaderRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchServiceGrpc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The registry of who is connected to this coordinator: the caller behind each session, and the
 * open watches. It is not replicated. Only the leader serves sessions, so a new leader does not
 * know a session's caller until its agent has reconnected. Any coordinator serves watches.
 *
 * <p>The methods for sessions must be called on the core thread. Those for watches are thread-safe.
 */
public final class ConnectedClients {
  private static final int SPARE_SESSIONS = 64;

  private final Map<Long, Caller> sessions = new HashMap<>();
  private final Map<Object, Watcher> watches = new ConcurrentHashMap<>();
  private final AgentProcesses processes = new AgentProcesses();
  private final PathReports paths = new PathReports(System::nanoTime);
  private final PeerReports peerReports = new PeerReports();
  private final Refusals refusals = new Refusals(processes, System::nanoTime);

  /**
   * A client with an open watch, such as a proxy or a status page.
   *
   * @param events whether it watches events rather than a group's view
   * @param group the watched group, or an empty string for the events of all groups
   */
  public record Watcher(Caller caller, boolean events, String group) {
    /** Returns a phrase such as "watches group web". */
    public String activity() {
      if (!events) {
        return "watches group " + group;
      }
      return group.isEmpty() ? "watches events" : "watches the events of group " + group;
    }

    String method() {
      return (events ? WatchServiceGrpc.getWatchMethod() : WatchServiceGrpc.getWatchGroupMethod())
          .getFullMethodName();
    }

    /** Returns the part of the watch's request that decides whether it is allowed. */
    Object request() {
      return events
          ? WatchRequest.newBuilder().setGroup(group).build()
          : WatchGroupRequest.newBuilder().setGroup(group).build();
    }
  }

  /**
   * Returns the caller that last opened a stream for the session at this coordinator. The stream
   * may have been closed since.
   */
  public Optional<Caller> ofSession(long session) {
    return Optional.ofNullable(sessions.get(session));
  }

  public AgentProcesses processes() {
    return processes;
  }

  public PathReports paths() {
    return paths;
  }

  public PeerReports peerReports() {
    return peerReports;
  }

  public Refusals refusals() {
    return refusals;
  }

  /** Returns the distinct clients that have an open watch, in no particular order. */
  public List<Watcher> watchers() {
    return watches.values().stream().distinct().toList();
  }

  /** Records a session's caller, and from time to time forgets the sessions that have ended. */
  void sessionOpened(long session, Caller caller, ClusterState state) {
    if (sessions.size() >= 2 * state.sessions().size() + SPARE_SESSIONS) {
      sessions.keySet().removeIf(id -> state.session(id) == null);
      paths.retainSessions(sessions.keySet());
    }
    paths.forget(session);
    sessions.put(session, caller);
    Session opened = state.session(session);
    refusals.allowed(caller, opened == null ? List.of() : opened.groups());
  }

  /** Records an authorized call if it is a watch. */
  void callStarted(Object call, Caller caller, Object request) {
    if (request instanceof WatchGroupRequest watch) {
      watches.put(call, new Watcher(caller, false, watch.getGroup()));
    } else if (request instanceof WatchRequest watch) {
      watches.put(call, new Watcher(caller, true, watch.getGroup()));
    } else if (request instanceof WatchLeaderRequest) {
      processes.watchStarted(caller);
    }
  }

  void callEnded(Object call, Caller caller) {
    processes.watchEnded(caller);
    watches.remove(call);
  }
}
