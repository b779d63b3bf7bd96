package io.baton.coordinator.service;

import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The interface through which adapters use the coordinator core. Every method must be called on the
 * core thread, and every callback runs on that thread. No method blocks.
 */
public interface CoordinatorApi {
  /**
   * Opens an agent's stream. If this coordinator is not the leader, the stream is closed before
   * this method returns.
   */
  AgentConnection open(OpenRequest open, AgentStream stream);

  /**
   * Adds a command to the next round. The outcome is reported only after that round has been
   * applied, so a deposed leader cannot confirm anything (protocol rule 2).
   */
  void submit(CommandRequest request, ResponseHandler<Outcome> reply);

  /**
   * Runs a query. A linearizable query runs after a round that was proposed after this call has
   * been applied. Any other query runs immediately, against the state that this coordinator has
   * applied.
   */
  <T> void read(boolean linearizable, Function<StateView, T> query, ResponseHandler<T> reply);

  /** Delivers all events from the given revision on, in order, whenever the sink is ready. */
  Subscription watch(long fromRevision, String group, WatchSink sink);

  /**
   * Delivers a group's view and its subsequent changes, whenever the sink is ready. See admin.proto
   * for the contract.
   *
   * @param fromRevision the revision of the first change to deliver, or 0 to start with a snapshot
   * @param clusterId the cluster to which {@code fromRevision} refers, or an empty string to accept
   *     any cluster
   */
  Subscription watchGroup(String group, long fromRevision, String clusterId, GroupSink sink);

  /** Reports the current leader to the listener, immediately and after every change. */
  Subscription watchLeader(Consumer<LeaderHint> listener);

  /**
   * Rejects new commands, linearizable reads and agent streams from now on. Called when this
   * coordinator is shutting down.
   */
  void drain();

  /** The adapter's handle for one agent's stream. */
  interface AgentConnection {
    /** Processes a message from the agent. */
    void received(FromAgent message);

    /**
     * Runs the callback, immediately or later, when the connection can accept another message. It
     * is delayed while many of the stream's commands are outstanding, which applies backpressure to
     * the agent.
     */
    default void whenReady(Runnable requestNext) {
      requestNext.run();
    }

    /**
     * Reports that the stream has closed. This does not end the session, because a broken
     * connection does not prove that the agent has stopped (protocol rule 19).
     */
    void closed();
  }

  /** A subscription that stays active until it is cancelled. */
  interface Subscription {
    /** Cancels the subscription. Calling this more than once is harmless. */
    void cancel();

    /** Resumes delivery after the sink has become ready again. */
    default void resume() {}
  }

  /** Receives the events of a watch. */
  interface WatchSink {
    /**
     * Returns whether the sink can accept another batch. After returning false, the sink must call
     * {@link Subscription#resume} when it is ready again.
     */
    boolean isReady();

    /**
     * Receives a batch of events.
     *
     * @param events the events in order; an empty list is a heartbeat
     * @param revision the revision up to which all matching events have been delivered
     */
    void deliver(List<HistoryEvent> events, long revision);

    /**
     * Reports that the watch needs events that have been compacted. No further calls follow.
     *
     * @param compactedRevision the revision at or below which events are no longer available
     */
    void compacted(long compactedRevision);
  }

  /** Receives the updates of a group watch. */
  interface GroupSink {
    /**
     * Returns whether the sink can accept another update. After returning false, the sink must call
     * {@link Subscription#resume} when it is ready again.
     */
    boolean isReady();

    /**
     * Receives the next update. The update shares objects with the cluster state, but they are
     * immutable, so the sink may keep it.
     */
    void deliver(GroupViewUpdate update);

    /**
     * Reports that the watch needs events that have been compacted, like {@link
     * WatchSink#compacted}. No further calls follow.
     */
    void compacted(long compactedRevision);

    /** Reports that the watch was rejected. No further calls follow. */
    void refuse(RequestFailure why);
  }
}
