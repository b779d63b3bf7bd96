package io.baton.coordinator.state.command;

import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;

/** A command that creates, updates or deletes a group. */
public sealed interface GroupCommand extends Command {
  /** Creates a group. */
  record CreateGroup(String group, GroupSpec spec) implements GroupCommand {
    @Override
    public int neededLevel() {
      return spec.level();
    }

    @Override
    public int textLength() {
      return specLength(spec);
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
    public int textLength() {
      return specLength(spec);
    }
  }

  /**
   * Ends a group's memberships and revokes its leases. The name can be reused once all of the
   * leases have ended.
   */
  record DeleteGroup(String group, long ifRevision) implements GroupCommand {}

  private static int specLength(GroupSpec spec) {
    int zones = spec.preference().zones().stream().mapToInt(z -> z.length() + 4).sum();
    int members =
        spec.preference().members().keySet().stream().mapToInt(m -> m.length() + 16).sum();
    int checks = spec.checks().stream().mapToInt(GroupCommand::checkLength).sum();
    return spec.unknownFields().length() + zones + members + checks + 4 * spec.settings().size();
  }

  private static int checkLength(GroupCheck check) {
    int target = check.target().stream().mapToInt(part -> part.length() + 4).sum();
    return check.name().length() + target + 16;
  }
}
