package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.spec.FeatureLevel;

/** What an admin says of who may do what. */
public sealed interface AccessCommand extends Command {
  /** Hands this command to its case of {@code handler}. */
  <R> R accept(Handler<R> handler);

  @Override
  default <R> R accept(Command.Handlers<R> handlers) {
    return accept(handlers.access());
  }

  @Override
  default int neededLevel() {
    return FeatureLevel.SECOND;
  }

  /** Takes the place of an account of that name, whose token stays unless it brings one. */
  record GrantAccess(Account account) implements AccessCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.grant(this);
    }
  }

  /** Removes an account, with its token. */
  record RevokeAccess(String name) implements AccessCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.revoke(this);
    }
  }

  /** Switches access control on or off. */
  record EnforceAccess(boolean enforced) implements AccessCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.enforce(this);
    }
  }

  /** One method a command, so that javac finds the forgotten one. */
  interface Handler<R> {
    R grant(GrantAccess command);

    R revoke(RevokeAccess command);

    R enforce(EnforceAccess command);
  }
}
