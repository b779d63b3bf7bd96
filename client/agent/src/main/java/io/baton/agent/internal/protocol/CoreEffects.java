package io.baton.agent.internal.protocol;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.protocol.lock.SupervisedWork;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The side effects that an {@link AgentCore} requests. The methods are called while the core's
 * caller holds its lock, so they must not block, and must not call back into the core before they
 * return. Effects are outputs only: no method returns a value.
 */
public interface CoreEffects {
  /**
   * Opens a stream to a coordinator and sends {@code open} on it. Every earlier stream is ignored
   * from now on, and is closed once the new one has been welcomed.
   */
  void openStream(long number, String address, OutboundMessage.Open open);

  /**
   * Sends a message on a stream, in order. The message is dropped if the stream has been closed.
   */
  void send(long number, OutboundMessage message);

  /** Closes a stream. Any messages that still arrive on it are ignored. */
  void closeStream(long number);

  /**
   * Asks a coordinator for an extension. A confirmation must be passed to {@link
   * AgentCore#onExtended}.
   */
  default void requestExtension(String address, ExtensionRequest request) {}

  /**
   * Calls {@code onActive} for the given leases, of which there is at least one. The result must be
   * passed to {@link AgentCore#onCallbackReturned}, identified by the first lease. Only one call
   * per group runs at a time.
   */
  void runOnActive(List<LeaseLifecycle> leases);

  /**
   * Calls {@code onPassive} for the given leases. The result is reported as for {@link
   * #runOnActive}.
   */
  void runOnPassive(List<LeaseLifecycle> leases, Cause cause);

  /** Interrupts the callback that is running in the lease's group, if there is one. */
  void interrupt(LeaseLifecycle lease);

  /** Interrupts the tasks that run under the lease, but no callback. */
  default void interruptTasks(LeaseLifecycle lease) {}

  /** Called when the member begins to report that a stop has outlasted its interrupt. */
  default void stopIsOverdue(LeaseLifecycle lease) {}

  /** Called when {@code onPassive} has failed, and is going to be called again for the lease. */
  default void stopWillBeRepeated(LeaseLifecycle lease) {}

  /** Called with each assignment. The limit is 0 if the group has none. */
  default void maxSilenceAssigned(String group, long millis) {}

  /** Called when a slot has failed on a retry, which is not held against the member. */
  default void retryFailed(LeaseLifecycle lease, String reason) {}

  /**
   * Called when the work in a group that the agent is leaving has stopped. The core accepts no more
   * inputs from the service for that membership, and ends it in the background.
   */
  default void groupLeft(String group) {}

  /**
   * Called when {@link LeaseLifecycle#isReleaseRequested} has changed while the lease is still
   * valid.
   */
  default void admissionChanged(LeaseLifecycle lease) {}

  /** Runs the user's emergency hook, because a callback is still running after its interrupt. */
  void runEmergencyHook(LeaseLifecycle lease);

  /** Halts the process, as the last resort to prevent two holders. */
  void halt(LeaseLifecycle lease);

  /** Interrupts work whose lock or run is lost. */
  default void interruptWork(SupervisedWork work) {}

  /** Called if such work is still running after its interrupt. */
  default void workIsStuck(SupervisedWork work) {}

  /** Halts the process, as the last resort to prevent two runs. */
  default void haltFor(SupervisedWork work) {}

  /** Called for each assignment that lists jobs with a run that waits to be claimed. */
  default void jobsRequested(String group, List<String> names) {}

  /**
   * Sends a promise request to another member. A response, if one arrives, must be passed to {@link
   * AgentCore#onPromiseResponse} with the same number.
   */
  void requestPromise(long number, PeerMember peer, PromiseRequest request);

  /**
   * Called before the core evaluates a group. Only such a group can get a callback, or a different
   * {@link AgentCore#status}.
   */
  default void evaluating(String group) {}

  /** Called when a keepalive is acknowledged, with the time since it was sent. */
  default void keepAliveAcknowledged(long latencyNanos) {}

  /** Called when a lease has entered its current phase. */
  void phaseChanged(LeaseLifecycle lease);

  /**
   * Called when the group has been joined. The proof that the member's predecessors are dead is no
   * longer needed for it.
   */
  void groupJoined(String group);

  /** Called when the membership of a group has ended. Another join follows. */
  default void membershipEnded(String group) {}

  /**
   * Called when the health checks in the group's spec have changed. If there are new ones, the
   * member counts as SYNCING until {@link AgentCore#setChecks}.
   */
  default void checksChanged(String group, List<CheckDefinition> checks) {}

  /**
   * Called for each assignment of the current membership, before any of its leases is started. The
   * view is null if the group has no replication.
   */
  default void replicationAssigned(String group, @Nullable ReplicationView view) {}

  /** Called when a group's active members, or its number of slots, have changed. */
  void viewChanged(String group, int slots, List<ActiveMember> active);

  /**
   * Reports what prevents the agent, or one of its memberships, from working.
   *
   * @param group the affected group, or null for the whole agent
   * @param problem the problem, or null if it has been resolved
   */
  void reportProblem(@Nullable String group, @Nullable AgentProblem problem);

  /** Logs a state change and its cause. */
  void log(String line);

  /**
   * Called when the close timeout has passed. The agent keeps renewing, and {@link #closed} follows
   * once the work has stopped.
   *
   * @param unfinished a description of the leases and locks that are still in use
   */
  default void closeTimedOut(String unfinished) {}

  /** Called when the agent has shut down. No further stream is opened. */
  void closed();
}
