package io.baton.operator;

import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.LockClaim;
import io.baton.proto.v1.MemberName;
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

  /** The same with all that an order can say. Its id is filled in, and its actor's name. */
  Switchover switchover(SwitchoverRequest order);

  /** Orders that a member hands its leases over, and gets none until it is undrained. */
  default Drain drain(String group, String member) {
    return drain(of(group, member));
  }

  /** The same for a member or a host. */
  Drain drain(DrainRequest order);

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

  private static DrainRequest of(String group, String member) {
    return DrainRequest.newBuilder()
        .setMember(MemberName.newBuilder().setGroup(group).setMember(member))
        .build();
  }
}
