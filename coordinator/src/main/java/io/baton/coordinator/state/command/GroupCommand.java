package io.baton.coordinator.state.command;

import io.baton.coordinator.state.spec.GroupSpec;

/** A command that creates, updates or deletes a group. */
public sealed interface GroupCommand extends Command {
  /** Calls the method of {@code handler} for this command. */
  <R> R accept(Handler<R> handler);

  @Override
  default <R> R accept(Handlers<R> handlers) {
    return accept(handlers.groups());
  }

  /** Creates a group. */
  record CreateGroup(String group, GroupSpec spec) implements GroupCommand {
    @Override
    public int neededLevel() {
      return spec.level();
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.createGroup(this);
    }
  }

  /**
   * Replaces a group's spec.
   *
   * @param ifRevision the expected current spec revision, or 0 to update unconditionally
   */
  record UpdateGroup(String group, GroupSpec spec, long ifRevision) implements GroupCommand {
    @Override
    public int neededLevel() {
      return spec.level();
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.updateGroup(this);
    }
  }

  /**
   * Ends a group's memberships and revokes its leases. The name can be reused once all of the
   * leases have ended.
   */
  record DeleteGroup(String group, long ifRevision) implements GroupCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.deleteGroup(this);
    }
  }

  /** A visitor with one method per command, so that the compiler reports an unhandled command. */
  interface Handler<R> {
    R createGroup(CreateGroup command);

    R updateGroup(UpdateGroup command);

    R deleteGroup(DeleteGroup command);
  }
}
