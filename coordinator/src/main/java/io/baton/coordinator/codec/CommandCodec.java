package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.Command;
import io.baton.disk.v1.LogRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Leads each command to the codec of its family. */
final class CommandCodec {
  private static final List<Family> FAMILIES =
      List.of(
          ClusterCommandCodec::decode,
          GroupCommandCodec::decode,
          OperatorCommandCodec::decode,
          AgentCommandCodec::decode,
          LeaderCommandCodec::decode,
          AccessCodec::decode,
          LockCodec::decode);

  private CommandCodec() {}

  /** Reads the commands of a family. */
  private interface Family {
    @Nullable Command decode(LogRequest request) throws CorruptDataException;
  }

  /** Puts a command into the request that carries it. */
  static LogRequest.Builder encode(Command command, LogRequest.Builder request) {
    return command.accept(
        new Command.Handlers<>(
            new ClusterCommandCodec(request),
            new GroupCommandCodec(request),
            new OperatorCommandCodec(request),
            new AgentCommandCodec(request),
            new LeaderCommandCodec(request),
            new AccessCodec(request),
            new LockCodec(request)));
  }

  /** Takes the command out of the request that carries it. */
  static Command decode(LogRequest request) throws CorruptDataException {
    for (Family family : FAMILIES) {
      Command command = family.decode(request);
      if (command != null) {
        return command;
      }
    }
    throw new CorruptDataException(
        "a request without a command that this version knows; a newer one wrote it?");
  }
}
