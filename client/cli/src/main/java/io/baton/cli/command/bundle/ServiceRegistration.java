package io.baton.cli.command.bundle;

import io.baton.cli.command.CliContext;
import io.baton.cli.spec.SpecSettings;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.UpdateGroupRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A service's group and account in the cluster. It never changes permissions, or the settings of a
 * group that has members.
 */
final class ServiceRegistration {
  private final CliContext context;
  private final Operator operator;
  private final String name;
  private final GroupSpec spec;
  private final String members;
  private final Optional<Group> group;
  private final Optional<Account> account;

  /** Reads the cluster, and fails if an existing group or account is not the requested one. */
  ServiceRegistration(
      CliContext context, Operator operator, String name, GroupSpec spec, String members) {
    this.context = context;
    this.operator = operator;
    this.name = name;
    this.spec = spec;
    this.members = members;
    account =
        operator.access().get().getAccountsList().stream()
            .filter(each -> each.getName().equals(name))
            .findFirst();
    account.ifPresent(this::requireSameAccount);
    group = findGroup();
    group.ifPresent(this::requireSameSettings);
  }

  private Optional<Group> findGroup() {
    try {
      return Optional.of(operator.groups().get(name));
    } catch (CommandFailure failure) {
      if (failure.code() != ExitCode.NOT_FOUND) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  private void requireSameAccount(Account existing) {
    boolean fits =
        existing.getRole() == AccessRole.ACCESS_ROLE_AGENT
            && existing.getGroupsList().stream()
                .anyMatch(pattern -> name.matches(pattern.replace(".", "\\.").replace("*", ".*")))
            && (members.isEmpty()
                ? !existing.getMembers().isEmpty()
                : members.equals(existing.getMembers()));
    if (!fits) {
      throw CommandFailure.precondition(
          ("the account %1$s exists with other permissions; use another name, or replace them with:"
                  + " baton access grant %1$s agent --groups %1$s --members '%2$s'")
              .formatted(name, members.isEmpty() ? "*" : members));
    }
  }

  private void requireSameSettings(Group existing) {
    if (existing.getDeleting()) {
      throw CommandFailure.precondition(
          "the group " + name + " is being deleted; wait until it is gone");
    }
    Map<String, String> stored = SpecSettings.of(existing.getSpec());
    Map<String, String> wanted = SpecSettings.of(spec);
    // The items of a list are numbered keys. A stored list must not be longer.
    List<String> different =
        Stream.concat(
                wanted.keySet().stream().filter(key -> !"".equals(wanted.get(key))),
                stored.keySet().stream()
                    .filter(key ->
                        key.matches(".*\\.\\d+")
                            && wanted.containsKey(key.replaceFirst("\\d+$", "0"))))
            .filter(key -> !Objects.equals(wanted.get(key), stored.get(key)))
            .map(key -> key.replaceFirst("\\.\\d+$", ""))
            .distinct()
            .toList();
    if (!different.isEmpty()) {
      throw CommandFailure.precondition(
          "the group %s exists with other settings (%s); omit them, or first change it with baton apply or baton group set"
              .formatted(name, String.join(", ", different)));
    }
  }

  /** Returns the settings of the existing group, or else those that it will be created with. */
  GroupSpec effectiveSpec() {
    return group.map(Group::getSpec).orElse(spec);
  }

  /**
   * Gives an existing group the policy hold-if-peers-agree if it has no members. A member without a
   * peer port could no longer take over, so for any other group this prints the last step.
   */
  private void holdIfUnused(Group existing) {
    if (operator.groups().members(name).isEmpty()) {
      var _ =
          operator
              .groups()
              .update(
                  UpdateGroupRequest.newBuilder()
                      .setActor(context.actor(""))
                      .setName(name)
                      .setSpec(OutageRequirements.holding(GroupSpec.getDefaultInstance()))
                      .setIfRevision(existing.getSpecRevision())
                      .build());
      context.printText("Set hold-if-peers-agree in the group " + name + ".");
    } else {
      context.notice(
          ("warning: the group %1$s does not survive outages yet, and has members. Install the bundle"
                  + " with --replace on all of their machines, and then run:"
                  + " baton group set %1$s --on-coordinator-loss hold-if-peers-agree")
              .formatted(name));
    }
  }

  /** Creates what is missing. */
  void register(boolean surviveOutages) {
    if (surviveOutages) {
      group.filter(each -> !OutageRequirements.holds(each.getSpec())).ifPresent(this::holdIfUnused);
    }
    if (group.isEmpty()) {
      CreateGroupRequest.Builder request =
          CreateGroupRequest.newBuilder()
              .setName(name)
              .setSpec(surviveOutages ? OutageRequirements.holding(spec) : spec);
      Group created =
          operator.groups().create(request.setActor(context.actor("")).build()).getGroup();
      context.printText("Created the group " + name + ".");
      context.printWarnings(created);
    }
    if (account.isEmpty()) {
      ChangeAccessRequest.Builder change =
          ChangeAccessRequest.newBuilder().setActor(context.actor(""));
      change
          .getGrantBuilder()
          .setName(name)
          .setRole(AccessRole.ACCESS_ROLE_AGENT)
          .addGroups(name)
          .setMembers(members.isEmpty() ? "*" : members);
      var _ = operator.access().change(change.build());
      context.printText("Created the account " + name + ", which may join only that group.");
    }
  }
}
