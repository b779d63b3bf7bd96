package io.baton.simulation.platform;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.grpc.OutboundCodec;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.StreamCloseReason;
import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.rpc.codec.CoordinatorMessageCodec;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.FromAgent;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.OpenRequest;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ToAgent;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.grpc.StatusRuntimeException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Serializes and parses the messages between agents and a coordinator with the production codecs.
 */
public final class WireRoundTrip {
  private final CoordinatorMessageCodec codec;

  /**
   * Creates an instance for one run of a coordinator process.
   */
  public WireRoundTrip(CoordinatorApi api) {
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

  /**
   * Encodes a message with the fields that releases of the given feature level support.
   */
  static byte[] agentSays(int level, OutboundMessage message) {
    return written(OlderMessages.at(level, message.accept(OutboundCodec.TO_WIRE)));
  }

  static OpenRequest coordinatorHearsOpen(byte[] message) {
    return AgentMessageCodec.open(read(AgentMessage.parser(), message));
  }

  static FromAgent coordinatorHears(byte[] message) {
    return AgentMessageCodec.decode(read(AgentMessage.parser(), message));
  }

  // ------------------------------------------------------------------ coordinator to agent

  /**
   * Encodes a message with the fields that releases of the given feature level support.
   */
  byte[] coordinatorSays(int level, ToAgent message) {
    return written(OlderMessages.at(level, codec.encode(message)));
  }

  /**
   * Decodes a message for the agent, or returns null if the agent does not recognize it.
   */
  static @Nullable InboundMessage agentHears(byte[] message) {
    return InboundCodec.message(read(CoordinatorMessage.parser(), message));
  }

  public byte[] coordinatorHints(LeaderHint hint) {
    return written(codec.encode(hint));
  }

  static io.baton.agent.internal.protocol.LeaderHint agentHearsHint(byte[] hint) {
    return InboundCodec.hint(read(io.baton.proto.v1.LeaderHint.parser(), hint));
  }

  /**
   * Encodes a failure as the status and trailers that gRPC would transmit.
   */
  StatusRuntimeException coordinatorEnds(RequestFailure why) {
    return codec.encode(why);
  }

  static StreamCloseReason agentHearsEnd(StatusRuntimeException end) {
    return InboundCodec.streamEnd(end.getStatus(), end.getTrailers());
  }
}
