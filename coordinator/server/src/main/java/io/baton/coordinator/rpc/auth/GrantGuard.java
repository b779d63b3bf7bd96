package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import java.util.Optional;

/**
 * Detects a grant that is meant to renew a token, but would also change permissions because it
 * omits a field. Its sender may not know that field at all.
 *
 * <p>A grant without a token is taken at its word. It is the way to remove a limit.
 */
public final class GrantGuard {
  private GrantGuard() {}

  /** Returns the reason to refuse the grant unless it is forced. */
  public static Optional<String> check(AccessControl access, Account wanted) {
    return wanted.tokenHash().isEmpty()
        ? Optional.empty()
        : access
            .of(wanted.name())
            .flatMap(before -> omitted(before, wanted))
            .map(loss ->
                "this grant would replace the token of %s, and also %s. To only renew the token, run baton access token, or repeat all options. To change the permissions, grant them without a token first"
                    .formatted(wanted.name(), loss));
  }

  /**
   * Compares the name's effective permissions, which may come from a pattern. An agent that gets
   * its first account of its own may well be meant to have less than the pattern gave it.
   */
  private static Optional<String> omitted(Account before, Account wanted) {
    boolean canBeLimited =
        wanted.role() == Account.Role.VIEWER || wanted.role() == Account.Role.OPERATOR;
    if (before.isLimitedToGroups() && canBeLimited && wanted.groups().isEmpty()) {
      return Optional.of("remove its limit to the groups " + String.join(",", before.groups()));
    }
    if (wanted.role() != Account.Role.AGENT || !before.name().equals(wanted.name())) {
      return Optional.empty();
    }
    if (!before.members().isEmpty() && wanted.members().isEmpty()) {
      return Optional.of("drop its --members '" + before.members() + "'");
    }
    return before.createGroups() && !wanted.createGroups()
        ? Optional.of("drop its --create-groups")
        : Optional.empty();
  }
}
