package io.baton.agent.replication;

import io.baton.agent.ActiveMember;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;

/**
 * A service whose active member is the primary, and whose passive members replicate its data.
 *
 * <pre>{@code
 * Agent.builder()
 *     .group("store") // has "replication: asynchronous" or "replication: synchronous"
 *     .address("db1:7000")
 *     .listener(store) // onActive promotes the service, and onPassive demotes it
 *     .replicatedService(store)
 *     .start();
 * }</pre>
 *
 * <p>The service must start as a replica that accepts no writes. The agent reports its position,
 * tells it which primary to follow, and maintains the in-sync set.
 *
 * <p>{@link #follow} runs on its own thread, concurrently with {@link #probe}. Unless a method says
 * otherwise, no other calls overlap, nor does any call overlap {@code onActive} or {@code
 * onPassive}. The agent interrupts a call that is no longer needed, and waits for it to return, but
 * delays {@code onPassive} by at most a second. Every method except {@code follow} and {@code
 * prepareStop} must limit its own duration.
 */
public interface ReplicatedService {
  /**
   * Observes the service. The result must not be cached, because failover decisions rely on it.
   *
   * @throws Exception if the service does not respond. A passive member is then no candidate. After
   *     three consecutive failures, the member is UNHEALTHY
   */
  ReplicaStatus probe() throws Exception;

  /**
   * Observes the service in more detail. The agent calls this instead of {@link #probe}, which a
   * service that overrides it can implement as {@code probeCondition().status()}.
   *
   * @throws Exception as {@link #probe} does
   */
  default ReplicaCondition probeCondition() throws Exception {
    return ReplicaCondition.of(Objects.requireNonNull(probe(), "probe() returned null"));
  }

  /**
   * Returns the service's optional operations. The agent asks once. The default is this object if
   * it implements them, and otherwise none.
   */
  default ReplicaOperations replicaOperations() {
    return this instanceof ReplicaOperations own ? own : ReplicaOperations.NONE;
  }

  /**
   * Makes the service a replica of the primary, and returns once it is replicating. Writes that the
   * primary does not have must be gone by then, so rewinding and cloning belong here. The member is
   * SYNCING meanwhile.
   *
   * <p>It is called for each new primary, and again if the replica stops following. The primary may
   * have failed by then, so discard no data unless the primary responds.
   *
   * @throws Exception if the service cannot follow. The call is repeated with backoff
   */
  void follow(ActiveMember primary) throws Exception;

  /**
   * Demotes or kills a service that reports being a primary although its member holds no lease.
   *
   * @throws Exception if that fails. The call is repeated after the next probe
   */
  void demoteUnexpectedPrimary() throws Exception;

  /**
   * Sets the standbys that the primary replicates to. It is called before {@code onActive}, and
   * then whenever one of the sets changes.
   *
   * @param standbys the member IDs of all known standbys, including those that have been absent for
   *     less than {@code retain-absent}, for which the service may retain its log
   * @param synchronous the standbys that must all have a write before the service acknowledges it.
   *     This must be in effect when the method returns. Empty with asynchronous replication. While
   *     fewer copies than {@code min-in-sync} are in sync, it includes {@code _missing}, which
   *     names no member, so that writes wait
   * @throws Exception if the change may not be in effect. Either the old or the new set must be
   */
  default void setStandbys(Set<String> standbys, Set<String> synchronous) throws Exception {}

  /**
   * Returns whether {@link #setStandbys} enforces synchronous standbys. If not, the member is
   * UNHEALTHY in a group with synchronous replication.
   */
  default boolean supportsSynchronousReplication() {
    return false;
  }

  /**
   * Returns how long the primary may report that it is stopped, for example while it restarts after
   * a crash. After that, its member gives up the lease.
   */
  default Duration recoveryTimeout() {
    return Duration.ofSeconds(30);
  }

  /**
   * Describes the slow work that the service is doing, such as {@code "checkpoint: 120 MB
   * written"}, or returns an empty string. The status shows the text. With {@code deadlines:
   * progress}, each new text restarts the promote or demote deadline, so the text must not change
   * unless the work has advanced.
   *
   * <p>The agent calls this every 2 s while the service is not ready, follows or changes its role.
   * The call can overlap any other.
   *
   * @throws Exception if that is unknown, which counts as no progress
   */
  default String progress() throws Exception {
    return "";
  }

  /**
   * Does the slow parts of a planned stop, such as a checkpoint, while the primary still serves. It
   * is called before a handover or a restart. It can overlap {@link #probe} and {@link
   * #setStandbys}, and is interrupted if the handover is aborted or forced.
   *
   * @throws Exception if that fails. The service is stopped all the same
   */
  default void prepareStop() throws Exception {}

  /**
   * Receives, once, a task that makes the agent probe now. If the service runs it when it has
   * crashed or recovered, routers learn of that without a delay. The task does not block.
   */
  default void setProbeTrigger(Runnable trigger) {}

  /** Returns the delay between probes. The agent probes more often during a handover. */
  default Duration probeInterval() {
    return Duration.ofSeconds(1);
  }
}
