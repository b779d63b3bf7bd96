package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.disk.v1.CreateGroupCommand;
import io.baton.disk.v1.DeleteGroupCommand;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.UpdateGroupCommand;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes group commands in log requests. */
final class GroupCommandCodec {
  private GroupCommandCodec() {}

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(GroupCommand command, LogRequest.Builder request) {
    return switch (command) {
      case GroupCommand.CreateGroup c ->
          request.setCreateGroup(
              CreateGroupCommand.newBuilder()
                  .setGroup(c.group())
                  .setSpec(StoredSpecCodec.encode(c.spec())));
      case GroupCommand.UpdateGroup c ->
          request.setUpdateGroup(
              UpdateGroupCommand.newBuilder()
                  .setGroup(c.group())
                  .setSpec(StoredSpecCodec.encode(c.spec()))
                  .setIfRevision(c.ifRevision()));
      case GroupCommand.DeleteGroup c ->
          request.setDeleteGroup(
              DeleteGroupCommand.newBuilder().setGroup(c.group()).setIfRevision(c.ifRevision()));
    };
  }

  /** Returns the request's group command, or null if it has another kind of command. */
  static @Nullable Command decode(LogRequest request) throws CorruptDataException {
    return switch (request.getCommandCase()) {
      case CREATE_GROUP -> {
        var c = request.getCreateGroup();
        yield new GroupCommand.CreateGroup(c.getGroup(), StoredSpecCodec.decode(c.getSpec()));
      }
      case UPDATE_GROUP -> {
        var c = request.getUpdateGroup();
        yield new GroupCommand.UpdateGroup(
            c.getGroup(), StoredSpecCodec.decode(c.getSpec()), c.getIfRevision());
      }
      case DELETE_GROUP -> {
        var c = request.getDeleteGroup();
        yield new GroupCommand.DeleteGroup(c.getGroup(), c.getIfRevision());
      }
      default -> null;
    };
  }
}
