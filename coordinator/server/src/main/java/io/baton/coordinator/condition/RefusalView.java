package io.baton.coordinator.condition;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.auth.Refusals;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Account;
import io.baton.proto.v1.AgentPermissions;
import io.baton.proto.v1.Refusal;
import io.baton.proto.v1.RefusalCause;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Relates the coordinators' refusals to groups, and selects those that a caller may see. */
final class RefusalView {
  static final int MAX_REFUSALS = 50;

  private RefusalView() {}

  static List<Refusal> of(List<Refusal> refusals, ClusterState state, GroupScope scope) {
    return refusals.stream()
        .sorted(
            Comparator.comparing((Refusal each) -> !each.getKnown())
                .thenComparingLong(Refusal::getSinceMillis))
        .map(each ->
            each.toBuilder()
                .clearGroups()
                .addAllGroups(
                    groups(each, state).filter(scope::covers).limit(Refusals.MAX_GROUPS).toList())
                .build())
        .filter(each -> !scope.limited() || each.getGroupsCount() > 0)
        .limit(MAX_REFUSALS)
        .map(each -> scope.limited() ? each : withNeededPermissions(each, state))
        .toList();
  }

  /**
   * A coordinator that has never served the client does not know its groups. It then goes by the
   * groups that the client's account names, or by the group that is named like the client.
   */
  private static Stream<String> groups(Refusal refusal, ClusterState state) {
    if (refusal.getGroupsCount() > 0) {
      return refusal.getGroupsList().stream();
    } else if (refusal.getClient().isEmpty()) {
      return Stream.empty();
    }
    List<String> granted =
        state.access().of(refusal.getClient()).map(Account::groups).orElse(List.of());
    return Stream.concat(granted.stream(), Stream.of(refusal.getClient()))
        .distinct()
        .filter(name -> state.group(name) != null);
  }

  /** A grant replaces an account, so the result includes what the account already allows. */
  private static Refusal withNeededPermissions(Refusal refusal, ClusterState state) {
    Account account =
        state
            .access()
            .of(refusal.getClient())
            .filter(found -> found.role() != Account.Role.NONE)
            .orElse(new Account(refusal.getClient(), Account.Role.AGENT, List.of(), "", ""));
    if (refusal.getCause() != RefusalCause.REFUSAL_CAUSE_DENIED
        || refusal.getGroupsCount() == 0
        || account.role() != Account.Role.AGENT) {
      return refusal;
    }
    boolean allowsMember =
        !refusal.getMember().isEmpty()
            && account.mayActAs(refusal.getClient(), refusal.getMember());
    AgentPermissions.Builder needed =
        AgentPermissions.newBuilder()
            .setAccount(account.name())
            .addAllGroups(account.groups())
            .addAllGroups(
                refusal.getGroupsList().stream().filter(group -> !account.covers(group)).toList())
            .setMembers(allowsMember ? account.members() : "*")
            .setCreateGroups(account.createGroups());
    return refusal.toBuilder().setNeeded(needed).build();
  }
}
