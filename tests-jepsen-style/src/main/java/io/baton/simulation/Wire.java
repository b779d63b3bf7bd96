package io.baton.simulation;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.baton.agent.internal.grpc.FromWire;
import io.baton.agent.internal.grpc.ToWire;
import io.baton.agent.internal.protocol.Inbound;
import io.baton.agent.internal.protocol.Outbound;
import io.baton.agent.internal.protocol.StreamEnd;
import io.baton.coordinator.rpc.AgentMessageCodec;
import io.baton.coordinator.rpc.CoordinatorMessageCodec;
import io.baton.coordinator.service.Api;
import io.baton.coordinator.service.FromAgent;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.Open;
import io.baton.coordinator.service.Refusal;
import io.baton.coordinator.service.ToAgent;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.grpc.StatusRuntimeException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** What agents and a coordinator say to each other, in bytes: the real codecs write and read it. */
final class Wire {
  private final CoordinatorMessageCodec codec;

  /** That of one process of a coordinator. */
  Wire(Api api) {
    this.codec = new CoordinatorMessageCodec(api);
  }

  private static byte[] written(MessageLite message) {
    return message.toByteArray();
  }

  private static <T> T read(Parser<T> parser, byte[] message) {
    try {
      return parser.parseFrom(message);
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ------------------------------------------------------------------ agent to coordinator

  /** Encodes a message with the fields that releases of the given feature level know. */
  static byte[] agentSays(int level, Outbound message) {
    return written(OlderMessages.at(level, message.accept(ToWire.TO_WIRE)));
  }

  static Open coordinatorHearsOpen(byte[] message) {
    return AgentMessageCodec.open(read(AgentMessage.parser(), message));
  }

  static FromAgent coordinatorHears(byte[] message) {
    return AgentMessageCodec.decode(read(AgentMessage.parser(), message));
  }

  // ------------------------------------------------------------------ coordinator to agent

  /** Encodes a message with the fields that releases of the given feature level know. */
  byte[] coordinatorSays(int level, ToAgent message) {
    return written(OlderMessages.at(level, codec.encode(message)));
  }

  /** Null: nothing that the agent knows. */
  static @Nullable Inbound agentHears(byte[] message) {
    return FromWire.message(read(CoordinatorMessage.parser(), message));
  }

  byte[] coordinatorHints(LeaderHint hint) {
    return written(codec.encode(hint));
  }

  static io.baton.agent.internal.protocol.LeaderHint agentHearsHint(byte[] hint) {
    return FromWire.hint(read(io.baton.proto.v1.LeaderHint.parser(), hint));
  }

  /** A status and its trailers, which gRPC carries. */
  StatusRuntimeException coordinatorEnds(Refusal why) {
    return codec.encode(why);
  }

  static StreamEnd agentHearsEnd(StatusRuntimeException end) {
    return FromWire.streamEnd(end.getStatus(), end.getTrailers());
  }
}
