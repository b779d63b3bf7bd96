package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.MemberEvent;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.FloatingIpRules;
import io.baton.coordinator.state.policy.UnsupportedSetting;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.InputValidation;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.coordinator.state.spec.SpecValidation;
import io.baton.files.internal.MetadataKeys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides {@link GroupCommand}s. Reads the state but does not change it. */
public final class GroupDecisions {
  private final ClusterState state;

  public GroupDecisions(ClusterState state) {
    this.state = state;
  }

  public Decision decide(GroupCommand command) {
    return switch (command) {
      case GroupCommand.CreateGroup c -> createGroup(c);
      case GroupCommand.UpdateGroup c -> updateGroup(c);
      case GroupCommand.DeleteGroup c -> deleteGroup(c);
    };
  }

  private Decision createGroup(GroupCommand.CreateGroup command) {
    Outcome.Rejected name = InputValidation.name("name", command.group());
    if (name != null) {
      return new Decision.Reject(name);
    }
    Outcome.Rejected spec = InputValidation.spec(command.spec(), state.cluster());
    if (spec != null) {
      return new Decision.Reject(spec);
    }
    Group known = state.group(command.group());
    if (known != null) {
      String last = state.locks().count(command.group()).owned() > 0 ? "lock" : "lease";
      String deleting =
          known.info().deleting()
              ? " and is being deleted; its last " + last + " has not ended yet"
              : "";
      return Decision.reject(
          Code.ALREADY_EXISTS, "name", "group " + command.group() + " already exists" + deleting);
    }
    return Decision.accept(
        new Outcome.GroupStored(state.revision() + 1),
        List.of(new GroupEvent.GroupCreated(command.group(), command.spec())));
  }

  private Decision updateGroup(GroupCommand.UpdateGroup command) {
    Group group = findUnlessDeleting(command.group());
    if (group == null) {
      return noGroup("name", command.group());
    }
    Outcome.Rejected spec = InputValidation.spec(command.spec(), state.cluster());
    if (spec != null) {
      return new Decision.Reject(spec);
    }
    Decision conflict = conflict(group, command.ifRevision());
    if (conflict != null) {
      return conflict;
    }
    Outcome.Rejected fixed = SpecValidation.validateUpdate(group.info().spec(), command.spec());
    if (fixed != null) {
      return new Decision.Reject(fixed);
    }
    if (group.info().spec().equals(command.spec())) {
      return Decision.accept(new Outcome.GroupStored(group.info().specRevision()), List.of());
    }
    Decision unsafe = unsafeForFloatingIp(group, command.spec());
    unsafe = unsafe != null ? unsafe : ttlBelowMinimum(group, command.spec());
    unsafe = unsafe != null ? unsafe : unsupportedByMember(group, command.spec());
    unsafe = unsafe != null ? unsafe : unenforcedMinInSync(group, command.spec());
    unsafe = unsafe != null ? unsafe : synchronousWithoutPrimary(group, command.spec());
    if (unsafe != null) {
      return unsafe;
    }
    return Decision.accept(
        new Outcome.GroupStored(state.revision() + 1),
        List.of(new GroupEvent.GroupChanged(command.group(), command.spec())));
  }

  /** The change would make a holder that has never served the only copy that may be promoted. */
  private @Nullable Decision synchronousWithoutPrimary(Group group, GroupSpec next) {
    ReplicatedData data = group.replication();
    if (data == null
        || !state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
        || group.hasLeases()
        || ReplicationMode.of(group.info().spec()) != ReplicationMode.ASYNCHRONOUS
        || ReplicationMode.of(next) != ReplicationMode.SYNCHRONOUS
        || data.reference().equals(data.lineages().latest())) {
      return null;
    }
    return Decision.reject(
        Code.PRECONDITION,
        "spec.replication",
        "the last promotion has failed, so no copy is known to be complete; repeat the change once the group has a primary");
  }

  /** Rejects a new minimum that the current holder would silently ignore. */
  private static @Nullable Decision unenforcedMinInSync(Group group, GroupSpec next) {
    ReplicatedData data = group.replication();
    Lease lease = group.lease(0);
    if (lease == null
        || next.setting(GroupSetting.MIN_IN_SYNC)
            <= group.info().spec().setting(GroupSetting.MIN_IN_SYNC)
        || (data != null && data.replica(lease.member()).lastReport().reportedDetails() != null)) {
      return null;
    }
    return Decision.reject(
        Code.PRECONDITION,
        "spec.min_in_sync",
        "the active member "
            + lease.member()
            + " cannot enforce it; it must report its data with an agent of version 0.4.0 or later");
  }

  /** Rejects a new setting that would have no effect on a member. */
  private @Nullable Decision unsupportedByMember(Group group, GroupSpec next) {
    if (!state.cluster().has(ReplayRule.UNSUPPORTED_SETTINGS)) {
      return null;
    }
    for (Member member : group.members().values()) {
      for (UnsupportedSetting setting : UnsupportedSetting.in(next, member.metadata())) {
        if (!setting.isSetIn(group.info().spec())) {
          return Decision.reject(Code.PRECONDITION, "spec", setting.explain(member.id()));
        }
      }
    }
    return null;
  }

  /** Rejects a shorter TTL than a member can work with, which would take its service down. */
  private @Nullable Decision ttlBelowMinimum(Group group, GroupSpec next) {
    if (!state.cluster().has(ReplayRule.MIN_TTL_CHECK)
        || next.ttlMillis() >= group.info().spec().ttlMillis()) {
      return null;
    }
    for (Member member : group.members().values()) {
      String minimum = member.metadata().getOrDefault(MetadataKeys.MIN_TTL_MILLIS, "");
      if (minimum.matches("[0-9]{1,9}") && next.ttlMillis() < Long.parseLong(minimum)) {
        return Decision.reject(
            Code.PRECONDITION,
            "spec.ttl_millis",
            "member " + member.id() + " needs a ttl of at least " + minimum + "ms");
      }
    }
    return null;
  }

  /** Rejects settings under which the members would have to give up their floating IP address. */
  private @Nullable Decision unsafeForFloatingIp(Group group, GroupSpec next) {
    String obstacle = FloatingIpRules.obstacle(next);
    if (!state.cluster().has(ReplayRule.FLOATING_IP_CHECK)
        || obstacle.isEmpty()
        || !FloatingIpRules.obstacle(group.info().spec()).isEmpty()) {
      return null;
    }
    return group.members().values().stream()
        .filter(FloatingIpRules::appliesTo)
        .findFirst()
        .map(member ->
            Decision.reject(
                Code.PRECONDITION,
                "spec",
                "member " + member.id() + " runs with --ip, and " + obstacle))
        .orElse(null);
  }

  /**
   * Ends all memberships immediately and revokes all leases. The name can be reused once all of the
   * leases have ended.
   */
  private Decision deleteGroup(GroupCommand.DeleteGroup command) {
    Group group = findUnlessDeleting(command.group());
    if (group == null) {
      return noGroup("name", command.group());
    }
    Decision conflict = conflict(group, command.ifRevision());
    if (conflict != null) {
      return conflict;
    }
    List<Event> events = new ArrayList<>();
    events.add(new GroupEvent.GroupDeleted(command.group()));
    for (Slot slot : group.slots().values()) {
      Lease lease = slot.lease();
      if (lease != null && !lease.isRevoked()) {
        events.add(LeaseTerminations.revoke(lease, ChangeCause.GROUP_DELETED, "", ""));
      }
    }
    for (String member : group.members().keySet()) {
      events.add(new MemberEvent.MemberGone(command.group(), member, ChangeCause.GROUP_DELETED));
    }
    return Decision.accept(Outcome.Done.DONE, events);
  }

  private @Nullable Group findUnlessDeleting(String name) {
    Group group = state.group(name);
    return group == null || group.info().deleting() ? null : group;
  }

  /** Rejects a command for an unknown group. The CLI matches the wording of this message. */
  public static Decision noGroup(String field, String name) {
    return Decision.reject(Code.NOT_FOUND, field, "there is no group " + name);
  }

  private static @Nullable Decision conflict(Group group, long ifRevision) {
    long specRevision = group.info().specRevision();
    return ifRevision == 0 || ifRevision == specRevision
        ? null
        : Decision.reject(
            Code.CONFLICT,
            "if_revision",
            "the current spec revision is " + specRevision + ", not " + ifRevision);
  }
}
