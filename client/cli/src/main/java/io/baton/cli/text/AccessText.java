package io.baton.cli.text;

import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.GetAccessResponse;
import io.baton.proto.v1.OldToken;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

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
                .text("OLD TOKENS END", a -> expiries(a.getOldTokensList()))
                .omitIfEmpty()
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

  /** Returns a sentence, with a leading space, about the old tokens that are still valid. */
  public static String oldTokens(ChangeAccessResponse response) {
    List<OldToken> old = response.getOldTokensList();
    return switch (old.size()) {
      case 0 -> " No other token of the account is valid.";
      case 1 -> " The old token is valid until " + expiries(old) + ".";
      default -> " The " + old.size() + " old tokens are valid until " + expiries(old) + ".";
    };
  }

  private static String expiries(List<OldToken> tokens) {
    return tokens.stream()
        .map(old -> Instant.ofEpochSecond(old.getExpiresAtMillis() / 1_000).toString())
        .collect(Collectors.joining(", "));
  }
}
