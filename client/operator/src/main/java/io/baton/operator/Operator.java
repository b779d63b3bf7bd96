package io.baton.operator;

import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForceHandoverResponse;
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
 * Looks at a cluster and steers it, in the wire's own types.
 *
 * <pre>{@code
 * try (Operator operator = Operator.builder("n1:7000,n2:7000,n3:7000").connect()) {
 *   operator.switchover("payments", "pay-2").await(Duration.ofMinutes(1));
 * }
 * }</pre>
 *
 * <p>A call finds the leader, goes round coordinators that are away, and asks again until its
 * timeout. An order runs at most once through all of that. Calls block, and throw {@link
 * OperatorException}. Thread-safe. Later versions add methods: do not implement it.
 */
public interface Operator extends AutoCloseable {
  /** For the coordinators at these addresses, as {@code BATON_ENDPOINTS} holds them. */
  static OperatorBuilder builder(String endpoints) {
    return new OperatorBuilder(endpoints);
  }

  /** The coordinators, and every group and member. */
  GetStatusResponse status();

  /** The same as any one coordinator knows it: that needs no leader, and may be old. */
  GetStatusResponse localStatus();

  /** Who holds a lock of that group, and who waits for one. */
  List<LockClaim> locks(String group);

  /**
   * Orders that the first slot goes to that member; returns once the cluster has taken the order.
   *
   * @param to empty: the best candidate
   */
  default Switchover switchover(String group, String to) {
    return switchover(SwitchoverRequest.newBuilder().setGroup(group).setTo(to).build());
  }

  /**
   * Starts a switchover with all options. The request id and the actor's name are filled in.
   *
   * <p>If {@code force} is set, the lease is revoked without waiting for the holder to finish its
   * work. If a handover of the slot is already pending, that handover is forced. Set {@code from}
   * to avoid starting a second handover in case the pending one has just completed.
   */
  Switchover switchover(SwitchoverRequest order);

  /**
   * Aborts the pending handover of a group's first slot. The holder keeps its role, or regains it
   * under a new epoch if it had begun to stop.
   *
   * @return false if there was no handover that could be aborted
   * @throws OperatorException {@link ExitCode#PRECONDITION} if the cluster is below feature level 3
   */
  default boolean abortSwitchover(String group) {
    HandoverSelector.Builder slot =
        HandoverSelector.newBuilder().setSlot(SlotName.newBuilder().setGroup(group));
    return abortHandovers(AbortHandoverRequest.newBuilder().setSelector(slot).build()).getAborted()
        > 0;
  }

  /**
   * Revokes the selected leases whose holders are still finishing their work.
   *
   * @throws OperatorException {@link ExitCode#PRECONDITION} if the cluster is below feature level 3
   */
  default ForceHandoverResponse forceHandovers(ForceHandoverRequest request) {
    throw notImplemented("forceHandovers");
  }

  /**
   * Aborts the pending handovers of the selected leases. A drained member stays drained; see {@link
   * #abortDrain}.
   *
   * @throws OperatorException {@link ExitCode#PRECONDITION} if the cluster is below feature level 3
   */
  default AbortHandoverResponse abortHandovers(AbortHandoverRequest request) {
    throw notImplemented("abortHandovers");
  }

  /** Orders that a member hands its leases over, and gets none until it is undrained. */
  default Drain drain(String group, String member) {
    return drain(of(group, member));
  }

  /**
   * Drains a member or a host. A host drain only affects members that report exactly that host
   * name, and succeeds if there are none: call {@link #verifyHost} before it and after it.
   */
  Drain drain(DrainRequest order);

  /**
   * Drains a member or a host without waiting for holders to finish their work. Handovers that are
   * pending now are forced at once. Later ones are forced only while the caller awaits the result.
   */
  default Drain forceDrain(DrainRequest order) {
    throw notImplemented("forceDrain");
  }

  /**
   * Aborts the pending handovers of a member or a host, and undrains it. Leases that have already
   * moved do not move back. Below feature level 3 no handover is ever pending, so this only
   * undrains.
   */
  default AbortHandoverResponse abortDrain(DrainRequest order) {
    throw notImplemented("abortDrain");
  }

  /**
   * Checks that draining a host would cover every lease holder that might run on it.
   *
   * @param host the host name; case is ignored, and a short name matches a fully qualified one
   * @return the name as the members report it, for use in a {@link DrainRequest}
   * @throws OperatorException {@link ExitCode#PRECONDITION} if no present member reports the host,
   *     if the name is ambiguous, or if a lease holder reports no host at all
   */
  default String verifyHost(String host) {
    throw notImplemented("verifyHost");
  }

  /** Lets a member be active again. */
  default DrainResponse undrain(String group, String member) {
    return undrain(of(group, member));
  }

  /** The same for a member or a host. */
  DrainResponse undrain(DrainRequest order);

  /**
   * Creates and changes groups. What a spec leaves out takes its default. Nothing is applied if one
   * of them has a mistake; a group that somebody changes during the call is refused by itself, and
   * the exception names it.
   *
   * @return what each was and is, by name
   */
  Map<String, AppliedGroup> apply(Map<String, GroupSpec> groups);

  /**
   * Delivers events once and in order, on this thread, whichever coordinators live. An interrupt or
   * {@link #close} ends it with {@link ExitCode#INTERRUPTED}.
   *
   * @param group empty: of the whole cluster
   * @param fromRevision the first to deliver; 0: what happens from now on
   * @param wantsMore takes an event; false ends the watch
   */
  void watch(String group, long fromRevision, Predicate<Event> wantsMore);

  /** Ends its connections. Orders that the cluster has taken go on. */
  @Override
  void close();

  /** Methods added after 0.2.0 have a default, so that wrappers and test doubles still compile. */
  private static UnsupportedOperationException notImplemented(String method) {
    return new UnsupportedOperationException(
        "this Operator implementation does not support " + method);
  }

  private static DrainRequest of(String group, String member) {
    return DrainRequest.newBuilder()
        .setMember(MemberName.newBuilder().setGroup(group).setMember(member))
        .build();
  }
}
