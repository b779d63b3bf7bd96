package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.spec.StateLimits;

/** Decides {@link AccessCommand}s. Reads the state but does not change it. */
public final class AccessDecisions implements AccessCommand.Handler<Decision> {
  private final ClusterState state;

  public AccessDecisions(ClusterState state) {
    this.state = state;
  }

  @Override
  public Decision grant(AccessCommand.GrantAccess command) {
    AccessControl access = state.access();
    Account wanted = command.account();
    Account before = access.accounts().get(wanted.name());
    if (before == null && access.accounts().size() >= StateLimits.MAX_ACCOUNTS) {
      return Decision.reject(
          Outcome.Code.LIMIT,
          "accounts",
          "the limit of "
              + StateLimits.MAX_ACCOUNTS
              + " accounts is reached; use a pattern such as 'web-*' to cover many names with one"
              + " account");
    }
    if (!wanted.tokenHash().isEmpty()
        && access.ofToken(wanted.tokenHash()).filter(other -> !other.equals(before)).isPresent()) {
      return Decision.reject(
          Outcome.Code.ALREADY_EXISTS,
          "grant.token_hash",
          "another account already uses this token");
    }
    Account next =
        before != null && wanted.tokenHash().isEmpty()
            ? wanted.withToken(before.tokenHash())
            : wanted;
    return next.equals(before)
        ? Decision.noChange()
        : Decision.accept(new ClusterEvent.AccessGranted(next));
  }

  @Override
  public Decision revoke(AccessCommand.RevokeAccess command) {
    Account account = state.access().accounts().get(command.name());
    if (account == null) {
      return Decision.reject(
          Outcome.Code.NOT_FOUND, "revoke", "account " + command.name() + " does not exist");
    }
    // Removing an account must never grant more permissions, as it could if a pattern then matched
    // the name.
    return state
        .access()
        .without(command.name())
        .of(command.name())
        .filter(next -> next.role() != Account.Role.NONE && !next.hasSamePermissions(account))
        .map(
            next ->
                Decision.reject(
                    Outcome.Code.PRECONDITION,
                    "revoke",
                    "removing the account would give "
                        + command.name()
                        + " the permissions of "
                        + next.name()
                        + "; set its role to none instead, or grant it those permissions first"))
        .orElseGet(() -> Decision.accept(new ClusterEvent.AccessRevoked(command.name())));
  }

  @Override
  public Decision enforce(AccessCommand.EnforceAccess command) {
    return state.access().enforced() == command.enforced()
        ? Decision.noChange()
        : Decision.accept(new ClusterEvent.AccessSwitched(command.enforced()));
  }
}
