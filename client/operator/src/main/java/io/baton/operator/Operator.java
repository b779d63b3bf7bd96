package io.baton.operator;

import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForceHandoverResponse;
import io.baton.proto.v1.ForgetAbsentRequest;
import io.baton.proto.v1.ForgetAbsentResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.HandoverSelector;
import io.baton.proto.v1.LockClaim;
import io.baton.proto.v1.MemberName;
import io.baton.proto.v1.SlotName;
import io.baton.proto.v1.SwitchoverRequest;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The admin client, which inspects and manages a Baton cluster. Its methods take and return the
 * messages of the gRPC API.
 *
 * <pre>{@code
 * try (Operator operator = Operator.builder("n1:7000,n2:7000,n3:7000").connect()) {
 *   operator.switchover("payments", "pay-2").await(Duration.ofMinutes(1));
 * }
 * }</pre>
 *
 * <p>This interface has the status, planned handovers and the event watch. The other calls are
 * grouped by subject: see {@link #groups}, {@link #failovers}, {@link #replicas}, {@link #jobs},
 * {@link #history}, {@link #cluster} and {@link #access}. Most calls have a convenience method, and
 * one that takes the request with all of its options. The client fills in the request id, and the
 * actor's name if it is empty. A read whose request sets {@code local} needs no leader, but its
 * result may be stale.
 *
 * <p>Each call finds the leader, skips unreachable coordinators, and retries until the {@linkplain
 * OperatorBuilder#timeout request timeout} expires. A request that changes the cluster is executed
 * at most once, however often it is retried. Calls block, and throw {@link OperatorException} if
 * they fail.
 *
 * <p>Instances are thread-safe. Do not implement this interface, because later versions will add
 * methods.
 */
public interface Operator extends AutoCloseable {
  /**
   * Returns a builder for a client of the given coordinators.
   *
   * @param endpoints comma-separated {@code host:port} addresses, in the format of {@code
   *     BATON_ENDPOINTS}
   */
  static OperatorBuilder builder(String endpoints) {
    return new OperatorBuilder(endpoints);
  }

  /** Returns the calls that manage groups, and list their members, leases and locks. */
  GroupAdmin groups();

  /** Returns the calls that explain, force, pause and resume failovers. */
  FailoverAdmin failovers();

  /** Returns the calls that restart, reclone and forget the members of a replicated group. */
  ReplicaAdmin replicas();

  /** Returns the calls that list and delete the run records of jobs. */
  JobAdmin jobs();

  /** Returns the calls that read past events. */
  EventHistory history();

  /** Returns the calls that manage coordinators, the feature level, backups and log levels. */
  ClusterAdmin cluster();

  /** Returns the calls that manage accounts and access control. */
  AccessAdmin access();

  /**
   * Returns the status of the coordinators and of all groups and members. This requires a leader.
   */
  GetStatusResponse status();

  /**
   * Returns the status from the local state of any one coordinator. This works without a leader,
   * but the result may be stale.
   */
  GetStatusResponse localStatus();

  /**
   * Returns the holders and waiters of a group's locks.
   *
   * @param group the group's name, or an empty string for all groups
   */
  List<LockClaim> locks(String group);

  /**
   * Starts a switchover of a group's first slot, and returns once the cluster has accepted it.
   *
   * @param group the group's name
   * @param to the id of the member to make active, or an empty string for the best candidate
   * @return a handle for waiting until the switchover is complete
   * @throws OperatorException if the cluster rejects the switchover, or cannot be reached; with
   *     {@link ExitCode#PRECONDITION} also if its leader runs 0.6.0
   */
  default Switchover switchover(String group, String to) {
    return switchover(SwitchoverRequest.newBuilder().setGroup(group).setTo(to).build());
  }

  /**
   * Starts a switchover with all options. The client fills in the request id, and the actor's name
   * if it is empty.
   *
   * <p>If {@code force} is set, the lease is revoked without waiting for the holder to finish its
   * work. If a handover of the slot is already pending, that handover is forced. Set {@code from}
   * to avoid starting a second handover in case the pending one has just completed.
   *
   * @return a handle for waiting until the switchover is complete
   * @throws OperatorException if the cluster rejects the switchover, or cannot be reached; with
   *     {@link ExitCode#PRECONDITION} also if its leader runs 0.6.0
   */
  Switchover switchover(SwitchoverRequest request);

  /**
   * Aborts the pending handover of a group's first slot. The holder keeps its role, or regains it
   * under a new epoch if it had begun to stop.
   *
   * @return false if there was no handover that could be aborted
   */
  default boolean abortSwitchover(String group) {
    HandoverSelector.Builder slot =
        HandoverSelector.newBuilder().setSlot(SlotName.newBuilder().setGroup(group));
    return abortHandovers(AbortHandoverRequest.newBuilder().setSelector(slot).build()).getAborted()
        > 0;
  }

  /** Revokes the selected leases whose holders are still finishing their work. */
  ForceHandoverResponse forceHandovers(ForceHandoverRequest request);

  /**
   * Aborts the pending handovers of the selected leases. A drained member stays drained; see {@link
   * #abortDrain}.
   */
  AbortHandoverResponse abortHandovers(AbortHandoverRequest request);

  /**
   * Drains a member, and returns once the cluster has accepted the request. The member hands over
   * its leases, and is granted no new ones until it is {@linkplain #undrain(String, String)
   * undrained}.
   *
   * @param group the group's name
   * @param member the member's id
   * @return a handle for waiting until the member holds no lease
   */
  default Drain drain(String group, String member) {
    return drain(drainRequest(group, member));
  }

  /**
   * Drains a member, a host or a zone. A host drain only affects members that report exactly that
   * host name, and succeeds if there are none: call {@link #verifyHost} before it and after it. The
   * same applies to a zone and {@link #verifyZone}. A zone drain also moves the slots of groups
   * whose cross-zone failover is manual.
   */
  Drain drain(DrainRequest request);

  /**
   * Drains a member, a host or a zone without waiting for holders to finish their work. Handovers
   * that are pending now are forced at once. Later ones are forced only while the caller awaits the
   * result. Unless its group is sharded, a role also moves to a member that has an obstacle. It
   * still returns if that member fails to start.
   */
  Drain forceDrain(DrainRequest request);

  /**
   * Returns which leases a drain would move, and which groups it would stop or leave without a
   * standby. It changes nothing, and assumes that every member stops and starts as it is told.
   */
  DryRunResult previewDrain(DrainRequest request);

  /**
   * Forgets the drains, former members, copies and retired jobs of absent names, without waiting
   * for them to expire. A drained member, host or zone that returns afterwards is no longer
   * drained.
   *
   * @return the records, which a request with {@code dry_run} only lists
   */
  ForgetAbsentResponse forgetAbsent(ForgetAbsentRequest request);

  /**
   * Aborts the pending handovers of a member, a host or a zone, and undrains it. Leases that have
   * already moved do not move back.
   */
  AbortHandoverResponse abortDrain(DrainRequest request);

  /**
   * Checks that draining a host would cover every lease holder that might run on it.
   *
   * @param host the host name; case is ignored, and a short name matches a fully qualified one
   * @return the name as the members report it, for use in a {@link DrainRequest}
   * @throws OperatorException {@link ExitCode#PRECONDITION} if no present or former member reports
   *     the host, if the name is ambiguous, or if a lease holder reports no host at all
   */
  String verifyHost(String host);

  /**
   * Checks that draining a zone would cover every lease holder that might run in it.
   *
   * @param zone the zone's exact name
   * @throws OperatorException {@link ExitCode#PRECONDITION} if the cluster knows no such zone, or
   *     if a lease holder reports no zone at all
   */
  void verifyZone(String zone);

  /**
   * Ends the drain of a member, so that it can become active again.
   *
   * @param group the group's name
   * @param member the member's id
   */
  default DrainResponse undrain(String group, String member) {
    return undrain(drainRequest(group, member));
  }

  /** Ends the drain of the member, the host or the zone that the request names. */
  DrainResponse undrain(DrainRequest request);

  /**
   * Creates or updates groups. A setting that a spec omits is reset to its default. All specs are
   * validated first, and nothing is applied if one is invalid. If another client changes a group
   * during the call, only that group is rejected and the others are applied.
   *
   * @param groups the desired specs, by group name
   * @return each group's spec before and after the change, by group name
   * @throws OperatorException if a group is rejected; the message names the group
   */
  Map<String, AppliedGroup> apply(Map<String, GroupSpec> groups);

  /**
   * Delivers the cluster's events to a listener on the calling thread, exactly once and in order.
   * If a coordinator fails, the watch resumes on another one. This method blocks until the listener
   * returns false.
   *
   * @param group the group's name, or an empty string for the whole cluster
   * @param fromRevision the first revision to deliver, or 0 for new events only
   * @param listener receives each event, and returns false to end the watch
   * @throws OperatorException with {@link ExitCode#INTERRUPTED} if the thread is interrupted or the
   *     client is {@linkplain #close closed}, with {@link ExitCode#FAILED} if the requested history
   *     has been compacted, or with {@link ExitCode#UNREACHABLE} if no coordinator serves the watch
   */
  void watch(String group, long fromRevision, Predicate<Event> listener);

  /** Closes the client's connections. Operations that the cluster has accepted continue. */
  @Override
  void close();

  private static DrainRequest drainRequest(String group, String member) {
    return DrainRequest.newBuilder()
        .setMember(MemberName.newBuilder().setGroup(group).setMember(member))
        .build();
  }
}
