package io.baton.agent;

import io.baton.agent.internal.identity.HostName;
import io.baton.agent.internal.identity.MemberIds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client that a process uses to take part in one or more groups. An agent maintains a session
 * with the coordinators, calls listeners when a role changes, and reports which members are active.
 * It competes for leases for as long as it is open, and rejoins automatically after it loses a
 * membership.
 *
 * <pre>{@code
 * try (Agent agent =
 *     Agent.builder()
 *         .endpoints("n1:7000", "n2:7000", "n3:7000")
 *         .group("scheduler")
 *         .member("sched-a")
 *         .start()) {
 *   GroupHandle group = agent.group();
 *   group.ready();
 *   group.runWhileActive(lease -> {
 *     while (true) {
 *       lease.assertValid();
 *       runNextJob(lease.epoch());
 *     }
 *   });
 * }
 * }</pre>
 *
 * <p>The agent has what concerns the whole process: the session, its problems, and the shutdown.
 * Everything that concerns one group is on that group's {@link GroupHandle}.
 *
 * <p>All methods are thread-safe.
 */
public interface Agent extends AutoCloseable {
  /** Returns a builder for a new agent. */
  static AgentBuilder builder() {
    return new AgentBuilder();
  }

  /**
   * Returns a valid member id for this process: the normalized host name and a suffix of eight hex
   * digits, such as {@code desktop-ab12-3f9c01d7}.
   *
   * @param stateDirectory the agent's {@linkplain AgentBuilder#stateDirectory(Path) state
   *     directory}. The suffix is derived from its absolute path and the host name, so a restarted
   *     process gets the same id. If null, the suffix is random
   */
  static String generateMemberId(@Nullable Path stateDirectory) {
    return MemberIds.generate(HostName.ofThisMachine(), stateDirectory);
  }

  /**
   * Returns the names of the agent's current groups, in the order in which they were added to the
   * builder or joined. The set does not change afterwards.
   */
  Set<String> groups();

  /**
   * Joins another group, on the agent's session and without affecting its other groups. Returns
   * immediately; the agent joins in the background, and retries as for any other group.
   *
   * <pre>{@code
   * GroupHandle tenant = agent.join("tenant-42", group -> group
   *     .createGroup(Map.of())
   *     .listener(billing)
   *     .readiness(Readiness.READY));
   * // later
   * tenant.leave();
   * }</pre>
   *
   * @param name the group's name
   * @param settings configures the membership, on the calling thread
   * @return the handle of the new membership
   * @throws InvalidSettingException if a setting has a value that no coordinator would accept
   * @throws IllegalStateException if the agent belongs to the group, or its work there has yet to
   *     stop for {@link GroupHandle#leave}, or if the agent is shutting down
   */
  GroupHandle join(String name, Consumer<GroupBuilder> settings);

  /**
   * Returns the handle of the agent's only group. If the agent was built with one group, this is
   * that group for as long as the agent belongs to it, whichever others it {@linkplain #join
   * joins}.
   *
   * @throws IllegalStateException if there is no such group
   */
  default GroupHandle group() {
    Set<String> names = groups();
    if (names.size() != 1) {
      throw new IllegalStateException(
          "the agent belongs to " + names.size() + " groups; name one with group(name)");
    }
    return group(names.iterator().next());
  }

  /**
   * Returns the handle of one of the agent's groups. The call is cheap, and does not block.
   *
   * @param name the group's name
   * @throws IllegalArgumentException if the agent does not belong to that group
   */
  GroupHandle group(String name);

  /**
   * Registers an observer for all of the agent's groups. The observer receives the current state
   * immediately, and then every change.
   *
   * @param observer the observer to notify
   */
  void observe(ActiveObserver observer);

  /** Returns whether the agent's session is connected to the coordinators. */
  boolean isConnected();

  /**
   * Returns whether the process needs a restart, which is when {@code /live} fails: an {@link
   * Error} has damaged the agent for good, another cluster has replaced the one that it joined, or
   * a callback is still running after its interrupt and the end of its lease. Use it in a liveness
   * probe; the log has the cause. The agent recovers from a full heap by itself, unless a class
   * failed to initialize meanwhile.
   */
  default boolean isBroken() {
    return false;
  }

  /**
   * Returns whether the {@linkplain AgentBuilder#rollout(String) rollout ID} makes {@code /ready}
   * fail in any group that the agent was built with. A service that has a readiness probe of its
   * own must fail that probe too, but must still call {@link GroupHandle#ready}, or it gets no
   * trial. Always false without an ID.
   */
  default boolean isRolloutBlocked() {
    return false;
  }

  /**
   * Returns a human-readable description of what prevents the agent from working, or its members
   * from becoming active. For example, no coordinator responds, {@link GroupHandle#ready} was not
   * called, a check fails, {@code onActive} threw, or an operator has drained the member. The same
   * text appears in the log and in the NOTE column of {@code baton members}.
   *
   * @return the problem, or empty if none is known, as for a healthy passive member
   */
  Optional<String> problem();

  /**
   * Returns what {@link #problem} describes, with a code for each problem. The list also says why a
   * group's latest request for a lock or a job was rejected, unless the lock was merely taken. The
   * agent retries whatever the code is, so a program that prefers to give up can check this list:
   *
   * <pre>{@code
   * boolean rejected = agent.problems().stream().anyMatch(p -> p.code() == ProblemCode.DENIED);
   * }</pre>
   *
   * @return the problem of the whole agent if there is one, and otherwise those of its groups
   */
  List<AgentProblem> problems();

  /**
   * {@linkplain GroupHandle#resign(String) Resigns} in all groups, and returns immediately. Until
   * {@link #resume}, the member is SYNCING in every group, including those that it joins meanwhile,
   * whatever readiness the service reports. It keeps its memberships, and can still take locks.
   *
   * <p>The default implementation only resigns.
   *
   * @param reason a human-readable reason, which operators see
   */
  default void withdraw(String reason) {
    groups().forEach(name -> group(name).resign(reason));
  }

  /** Ends {@link #withdraw}, so that each group's own readiness applies again. */
  default void resume() {}

  /**
   * Shuts down gracefully. The agent takes no new work, leases or locks. It keeps renewing while it
   * waits for running tasks, {@code onPassive} and held locks. Then it releases everything, so that
   * the successors can start immediately.
   *
   * <p>Blocks until the shutdown is complete, but no longer than the {@linkplain
   * AgentBuilder#closeTimeout(Duration) close timeout}. An interrupt does not end the wait. After
   * the timeout the agent logs a warning, and goes on as after {@link #closeAsync}: it renews the
   * leases and locks that are still in use until their work has ended or the process has exited.
   *
   * <p>The coordinators need some seconds to move thousands of roles. While they make progress, the
   * default timeout is prolonged. At a configured timeout this method returns, and the handovers
   * continue for as long as the JVM runs.
   *
   * <p>If called from a callback or task of this agent, this method returns immediately, and the
   * shutdown continues once that callback or task has returned. Closing again has no effect.
   */
  @Override
  void close();

  /**
   * Begins a graceful shutdown without a timeout, and returns immediately. The agent admits no new
   * work, leases or locks. It keeps renewing for as long as guarded work runs or a lock is held,
   * and then releases everything. Use this method if something else, such as a framework or an
   * orchestrator, decides when the process exits. It does not keep the JVM alive.
   *
   * <p>The first call of this method or of {@link #close} decides how the agent shuts down. After
   * this method, {@code close()} of the agent and of its runtime return immediately, and renewal
   * continues. A lease can still be lost as at any other time: if no coordinator renews it, or if a
   * handover that the cluster requested is forced at the group's {@code demote-deadline}.
   *
   * @param interruptAfter the time after which running tasks and callbacks are interrupted. The
   *     agent still waits for them. Lock holders are never interrupted
   * @return a future that completes when all work has ended and everything is released. Cancelling
   *     it has no effect on the agent
   */
  CompletableFuture<Void> closeAsync(Duration interruptAfter);

  /**
   * Begins the first step of a shutdown, and returns immediately. The agent gives up its leases as
   * {@link #closeAsync} does, takes no new ones, and starts no more scheduled jobs. It keeps its
   * session until it is closed, so work that is still in flight can take locks.
   *
   * <pre>{@code
   * agent.handOver(Duration.ofSeconds(30)).join();
   * server.stop(30); // waits for the requests in flight
   * agent.close();
   * }</pre>
   *
   * <p>Each call {@linkplain Grant#isReleaseRequested requests the release} of the locks and runs
   * that are held at that moment.
   *
   * @param interruptAfter the time after which running tasks and callbacks are interrupted. From
   *     now on, it also limits each wait for a lock that is taken
   * @return a future that completes when the leases have stopped, and those locks and runs have
   *     been released. A connected agent has then also sent its reports about them
   */
  CompletableFuture<Void> handOver(Duration interruptAfter);
}
