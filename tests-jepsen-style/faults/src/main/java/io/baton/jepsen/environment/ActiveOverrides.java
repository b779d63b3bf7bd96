package io.baton.jepsen.environment;

import io.baton.jepsen.checker.SentCommands;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HeldBack;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.MemberName;
import io.baton.proto.v1.PauseRequest;
import java.util.Optional;
import java.util.Set;

/**
 * Clears operator overrides that are still in effect (drains and pauses), and resolves anything
 * that waits for an operator (a flapping group, or a slot that needs a manual failover). Each
 * nemesis undoes its own overrides, but under faults the original command may be applied after the
 * undo.
 */
final class ActiveOverrides {
  /** The rules under which a slot waits for an operator to request a failover. */
  private static final Set<String> MANUAL_RULES = Set.of("MANUAL", "OBSERVE");

  private final LeaderAdminClient admin;

  ActiveOverrides(LeaderAdminClient admin) {
    this.admin = admin;
  }

  /**
   * Clears one override or resolves one pending decision. Returns its description, or empty if
   * there is none.
   */
  Optional<String> clearOne(GetStatusResponse status) {
    try {
      return clearFirst(status);
    } catch (LeaderAdminClient.FailedException failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  /**
   * Resolves what is waiting for an operator in each group, but leaves drains and pauses in place.
   *
   * @throws LeaderAdminClient.FailedException if the cluster does not respond
   */
  void resolvePending(GetStatusResponse status) {
    for (Group group : status.getGroupsList()) {
      var _ = resolveOne(group);
    }
  }

  private Optional<String> clearFirst(GetStatusResponse status) {
    if (status.hasPaused()) {
      resume("");
      return Optional.of("the cluster is paused");
    }
    for (String host : status.getDrainedHostsList()) {
      undrain(DrainRequest.newBuilder().setHost(host));
      return Optional.of("host " + host + " is drained");
    }
    for (Group group : status.getGroupsList()) {
      Optional<String> found = clearFirst(group);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<String> clearFirst(Group group) {
    String name = group.getName();
    if (group.hasPaused()) {
      resume(name);
      return Optional.of(name + " is paused");
    }
    for (String member : group.getDrainedList()) {
      undrain(
          DrainRequest.newBuilder()
              .setMember(MemberName.newBuilder().setGroup(name).setMember(member)));
      return Optional.of(name + "/" + member + " is drained");
    }
    for (Lease lease : group.getLeasesList()) {
      if (lease.getHandoverAbortedAtRevision() != 0 && lease.getRevokedAtRevision() == 0) {
        unpin(name, lease);
        return Optional.of(name + "/" + lease.getSlot() + " is pinned by an aborted handover");
      }
    }
    return resolveOne(group);
  }

  private Optional<String> resolveOne(Group group) {
    String name = group.getName();
    if (group.getFlappingSinceRevision() != 0) {
      var _ =
          admin.command((stub, id) ->
              stub.acknowledge(AcknowledgeRequest.newBuilder().setId(id).setGroup(name).build()));
      return Optional.of(name + " is waiting for an acknowledgement");
    }
    for (HeldBack waiting : group.getHeldBackList()) {
      if (MANUAL_RULES.contains(waiting.getRule())) {
        return Optional.of(failover(name, waiting.getSlot()));
      }
    }
    return Optional.empty();
  }

  /**
   * Requests a failover. The request is rejected if the previous holder has just returned or there
   * is no candidate yet.
   */
  private String failover(String group, int slot) {
    String description = group + "/" + slot + " is waiting for an operator";
    FailoverRequest.Builder request = FailoverRequest.newBuilder().setGroup(group).setSlot(slot);
    admin.sentCommands().record(SentCommands.Kind.FAILOVER, group, slot);
    try {
      var _ = admin.command((stub, id) -> stub.failover(request.setId(id).build()));
      return description;
    } catch (LeaderAdminClient.FailedException refused) {
      return description + ", whose failover request failed: " + refused.getMessage();
    }
  }

  /**
   * Drains the holder of a lease whose handover was aborted. Failback and rebalancing skip such a
   * lease, and a drain removes that restriction in every mode. The next check undoes the drain.
   */
  private void unpin(String group, Lease lease) {
    DrainRequest.Builder request =
        DrainRequest.newBuilder()
            .setMember(MemberName.newBuilder().setGroup(group).setMember(lease.getMember()));
    var _ = admin.command((stub, id) -> stub.drain(request.setId(id).build()));
  }

  private void resume(String group) {
    var _ =
        admin.command((stub, id) ->
            stub.pause(
                PauseRequest.newBuilder().setId(id).setGroup(group).setResume(true).build()));
  }

  private void undrain(DrainRequest.Builder builder) {
    var _ = admin.command((stub, id) -> stub.drain(builder.setId(id).setUndrain(true).build()));
  }
}
