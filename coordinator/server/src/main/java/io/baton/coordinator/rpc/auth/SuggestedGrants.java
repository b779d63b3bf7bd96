package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.rpc.codec.AccountCodec;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the {@code baton access grant} commands that let clients go on with what they are doing. A
 * command keeps everything that the name may do already, so there is none for a name whose role
 * would have to be replaced.
 */
public final class SuggestedGrants {
  private final AccessControl access;
  private final SortedMap<String, Account> wanted = new TreeMap<>();

  public SuggestedGrants(AccessControl access) {
    this.access = access;
  }

  /** Lets the name be the member. Members that share a name may be joined by any others. */
  void addMember(String name, String group, String member) {
    Account account = withGroup(name, group);
    String members = account.mayActAs(name, member) ? account.members() : "*";
    wanted.put(
        name,
        new Account(
            name, Account.Role.AGENT, account.groups(), members, "", account.createGroups()));
  }

  /** Lets the name watch the group. */
  public void addWatcher(String name, String group) {
    wanted.put(name, withGroup(name, group));
  }

  private Account withGroup(String name, String group) {
    Account account = wanted.get(name);
    if (account == null) {
      account = access.of(name).orElse(new Account(name, Account.Role.NONE, List.of(), "", ""));
    }
    List<String> groups = new ArrayList<>(account.groups());
    if (!account.covers(group)) {
      groups.add(group);
    }
    return new Account(
        name,
        Account.Role.AGENT,
        groups.size() > AccountCodec.MAX_GROUPS ? List.of("*") : groups,
        account.members(),
        "",
        account.createGroups());
  }

  /** Returns one command for each name. */
  public List<String> commands() {
    return wanted.values().stream()
        .filter(each -> !each.name().isEmpty())
        .filter(each ->
            access
                .of(each.name())
                .filter(now -> now.role().includes(Account.Role.VIEWER))
                .isEmpty())
        .map(SuggestedGrants::command)
        .toList();
  }

  /**
   * Returns the command that makes the caller an admin, unless it is one. There is none if a member
   * or a proxy has the caller's name, because that service would become an admin too.
   */
  public List<String> adminCommand(Caller caller) {
    boolean needed =
        caller.isAuthenticated()
            && !caller.coordinator()
            && caller.account(access).filter(now -> now.role() == Account.Role.ADMIN).isEmpty();
    return needed && !wanted.containsKey(caller.name())
        ? List.of("baton access grant " + quote(caller.name()) + " admin")
        : List.of();
  }

  private static String command(Account account) {
    return "baton access grant "
        + quote(account.name())
        + " agent --groups "
        + quote(String.join(",", account.groups()))
        + (account.members().isEmpty() ? "" : " --members " + quote(account.members()))
        + (account.createGroups() ? " --create-groups" : "");
  }

  private static String quote(String word) {
    return word.matches("[A-Za-z0-9._,@:/-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
