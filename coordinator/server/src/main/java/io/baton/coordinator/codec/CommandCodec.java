package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.disk.v1.LogRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Dispatches each command to the codec for its family, such as agent or operator commands. */
final class CommandCodec {
  private static final List<FamilyDecoder> DECODERS =
      List.of(
          ClusterCommandCodec::decode,
          GroupCommandCodec::decode,
          OperatorCommandCodec::decode,
          AgentCommandCodec::decode,
          LeaderCommandCodec::decode,
          AccessCodec::decode,
          LockCodec::decode,
          StoredJobCodec::decode);

  private CommandCodec() {}

  /** Decodes the commands of one family, and returns null for all others. */
  private interface FamilyDecoder {
    @Nullable Command decode(LogRequest request) throws CorruptDataException;
  }

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(Command command, LogRequest.Builder request) {
    return switch (command) {
      case ClusterCommand c -> ClusterCommandCodec.encode(c, request);
      case GroupCommand c -> GroupCommandCodec.encode(c, request);
      case OperatorCommand c -> OperatorCommandCodec.encode(c, request);
      case AgentCommand c -> AgentCommandCodec.encode(c, request);
      case LeaderCommand c -> LeaderCommandCodec.encode(c, request);
      case AccessCommand c -> AccessCodec.encode(c, request);
      case LockCommand c -> LockCodec.encode(c, request);
      case JobCommand c -> StoredJobCodec.encode(c, request);
    };
  }

  /** Returns the command in a log request. */
  static Command decode(LogRequest request) throws CorruptDataException {
    for (FamilyDecoder decoder : DECODERS) {
      Command command = decoder.decode(request);
      if (command != null) {
        return command;
      }
    }
    throw new CorruptDataException(
        "log request has an unknown command; it may have been written by a newer version");
  }
}
