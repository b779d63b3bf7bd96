package io.baton.coordinator.state.command;

import io.baton.coordinator.state.spec.GroupSpec;

/** Makes, changes and ends groups. */
public sealed interface GroupCommand extends Command {
  /** Hands this command to its case of {@code handler}. */
  <R> R accept(Handler<R> handler);

  @Override
  default <R> R accept(Handlers<R> handlers) {
    return accept(handlers.groups());
  }

  /** Makes a group. */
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
   * @param ifRevision 0, or the spec revision it must have now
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
   * Ends a group's memberships and revokes its leases; the name is free once each has ended (rule
   * 17).
   */
  record DeleteGroup(String group, long ifRevision) implements GroupCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.deleteGroup(this);
    }
  }

  /** One method a command, so that javac finds the forgotten one. */
  interface Handler<R> {
    R createGroup(CreateGroup command);

    R updateGroup(UpdateGroup command);

    R deleteGroup(DeleteGroup command);
  }
}
