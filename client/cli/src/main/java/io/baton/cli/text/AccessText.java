package io.baton.cli.text;

import io.baton.proto.v1.Account;
import io.baton.proto.v1.GetAccessResponse;
import java.util.Locale;

/** The accounts of a cluster. */
public final class AccessText {
  private AccessText() {}

  /** Whether they count, and a table of them. */
  public static String of(GetAccessResponse access, Display display) {
    String head =
        access.getEnforced()
            ? "Access control is on."
            : "Access control is off: whoever is served may do everything.";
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
                        a.getMembers().isEmpty() && a.getGroupsCount() > 0
                            ? "itself"
                            : a.getMembers())
                .text("GROUPS", a -> String.join(", ", a.getGroupsList()))
                .render(access.getAccountsList(), display);
  }
}
