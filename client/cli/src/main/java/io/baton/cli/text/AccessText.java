package io.baton.cli.text;

import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.GetAccessResponse;
import java.util.Locale;

/** Formats the accounts of a cluster. */
public final class AccessText {
  private AccessText() {}

  /**
   * Returns a line that states whether access control is on, followed by a table of the accounts.
   */
  public static String of(GetAccessResponse access, Display display) {
    String head =
        access.getEnforced()
            ? "Access control is on."
            : "Access control is off: every accepted client has full access.";
    return access.getAccountsCount() == 0
        ? head + " There are no accounts."
        : head
            + "\n\n"
            + new Table<Account>()
                .text("NAME", Account::getName)
                .text(
                    "ROLE",
                    a -> a.getRole().name().replace("ACCESS_ROLE_", "").toLowerCase(Locale.ROOT))
                .text("TOKEN", Account::getTokenHash)
                .text(
                    "MEMBERS",
                    a ->
                        a.getMembers().isEmpty() && a.getRole() == AccessRole.ACCESS_ROLE_AGENT
                            ? "itself"
                            : a.getMembers())
                .text(
                    "GROUPS",
                    a ->
                        String.join(", ", a.getGroupsList())
                            + (a.getCreateGroups() ? " (may create)" : ""))
                .render(access.getAccountsList(), display);
  }
}
