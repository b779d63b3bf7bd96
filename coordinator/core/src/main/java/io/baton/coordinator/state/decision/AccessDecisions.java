package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;

/** Decides {@link AccessCommand}s. Reads the state but does not change it. */
public final class AccessDecisions {
  private static final int MAX_OLD_TOKENS = 16;

  private final ClusterState state;
  private final long roundAtMillis;

  public AccessDecisions(ClusterState state, long roundAtMillis) {
    this.state = state;
    this.roundAtMillis = roundAtMillis;
  }

  public Decision decide(AccessCommand command) {
    return switch (command) {
      case AccessCommand.GrantAccess c -> grant(c);
      case AccessCommand.RevokeAccess c -> revoke(c);
      case AccessCommand.EnforceAccess c -> enforce(c);
      case AccessCommand.ChangeToken c -> changeToken(c);
      case AccessCommand.ExpireTokens c -> expireTokens(c);
    };
  }

  private Decision grant(AccessCommand.GrantAccess command) {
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
        before != null
                && (wanted.tokenHash().isEmpty() || wanted.tokenHash().equals(before.tokenHash()))
            ? wanted.withTokens(before.tokenHash(), before.oldTokens())
            : wanted;
    return next.equals(before)
        ? Decision.noChange()
        : Decision.accept(new ClusterEvent.AccessGranted(next));
  }

  private Decision revoke(AccessCommand.RevokeAccess command) {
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
        .map(next ->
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

  private Decision enforce(AccessCommand.EnforceAccess command) {
    return state.access().enforced() == command.enforced()
        ? Decision.noChange()
        : Decision.accept(new ClusterEvent.AccessSwitched(command.enforced()));
  }

  private Decision changeToken(AccessCommand.ChangeToken command) {
    Account account = state.access().accounts().get(command.name());
    if (account == null) {
      return Decision.reject(
          Outcome.Code.NOT_FOUND, "token.name", "account " + command.name() + " does not exist");
    }
    String next = command.tokenHash().isEmpty() ? account.tokenHash() : command.tokenHash();
    boolean replaces = !next.equals(account.tokenHash());
    if (replaces && state.access().ofToken(next).isPresent()) {
      return Decision.reject(
          Outcome.Code.ALREADY_EXISTS, "token.token_hash", "this token is already in use");
    }
    long latest = roundAtMillis + command.keepOldMillis();
    List<Account.OldToken> old = new ArrayList<>();
    for (Account.OldToken token : account.oldTokens()) {
      old.add(new Account.OldToken(token.hash(), Math.min(token.expiresAtMillis(), latest)));
    }
    if (replaces && !account.tokenHash().isEmpty()) {
      old.add(new Account.OldToken(account.tokenHash(), latest));
    }
    Account changed = account.withTokens(next, unexpired(old));
    if (changed.oldTokens().size() > MAX_OLD_TOKENS) {
      return Decision.reject(
          Outcome.Code.LIMIT,
          "",
          "the limit of "
              + MAX_OLD_TOKENS
              + " old tokens is reached; end them with: baton access token "
              + account.name()
              + " --end-old");
    }
    return tokensChanged(account, changed, ChangeCause.REQUESTED);
  }

  private Decision expireTokens(AccessCommand.ExpireTokens command) {
    Account account = state.access().accounts().get(command.name());
    return account == null
        ? Decision.noChange()
        : tokensChanged(
            account,
            account.withTokens(account.tokenHash(), unexpired(account.oldTokens())),
            ChangeCause.DEADLINE_PASSED);
  }

  private List<Account.OldToken> unexpired(List<Account.OldToken> tokens) {
    return tokens.stream().filter(old -> old.expiresAtMillis() > roundAtMillis).toList();
  }

  private static Decision tokensChanged(Account before, Account after, ChangeCause cause) {
    return after.equals(before)
        ? Decision.noChange()
        : Decision.accept(new ClusterEvent.TokensChanged(after, cause));
  }
}
