package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.spec.StateLimits;

/** Decides the commands about accounts. Reads the state, changes nothing. */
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
      return Decision.refuse(
          Outcome.Code.LIMIT,
          "accounts",
          "there are "
              + StateLimits.MAX_ACCOUNTS
              + " accounts: let one stand for many names, such as 'web-*'");
    }
    if (!wanted.tokenHash().isEmpty()
        && access.ofToken(wanted.tokenHash()).filter(other -> !other.equals(before)).isPresent()) {
      return Decision.refuse(
          Outcome.Code.ALREADY_EXISTS, "grant.token_hash", "another account has that token");
    }
    Account next =
        before != null && wanted.tokenHash().isEmpty()
            ? wanted.withToken(before.tokenHash())
            : wanted;
    return next.equals(before)
        ? Decision.nothing()
        : Decision.accept(new ClusterEvent.AccessGranted(next));
  }

  @Override
  public Decision revoke(AccessCommand.RevokeAccess command) {
    Account account = state.access().accounts().get(command.name());
    if (account == null) {
      return Decision.refuse(
          Outcome.Code.NOT_FOUND, "revoke", "there is no account " + command.name());
    }
    // A removal must never give more.
    return state
        .access()
        .without(command.name())
        .of(command.name())
        .filter(next -> next.role() != Account.Role.NONE && !next.allowsTheSame(account))
        .map(
            next ->
                Decision.refuse(
                    Outcome.Code.PRECONDITION,
                    "revoke",
                    command.name()
                        + " would get the rights of "
                        + next.name()
                        + ": give it the role none instead, or these rights first"))
        .orElseGet(() -> Decision.accept(new ClusterEvent.AccessRevoked(command.name())));
  }

  @Override
  public Decision enforce(AccessCommand.EnforceAccess command) {
    return state.access().enforced() == command.enforced()
        ? Decision.nothing()
        : Decision.accept(new ClusterEvent.AccessSwitched(command.enforced()));
  }
}
