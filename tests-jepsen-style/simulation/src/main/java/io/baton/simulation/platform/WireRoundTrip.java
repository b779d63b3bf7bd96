package io.baton.simulation.platform;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.grpc.OutboundCodec;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.transport.StreamDecoder;
import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.rpc.codec.CoordinatorMessageCodec;
import io.baton.coordinator.rpc.codec.StreamEncoder;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.grpc.StatusRuntimeException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serializes and parses the messages between agents and a coordinator with the production codecs.
 */
public final class WireRoundTrip {
  private final CoordinatorMessageCodec codec;

  /** Creates an instance for one run of a coordinator process. */
  public WireRoundTrip(CoordinatorApi api) {
    this.codec = new CoordinatorMessageCodec(api, false);
  }

  private static byte[] serialize(MessageLite message) {
    return message.toByteArray();
  }

  private static <T> T parse(Parser<T> parser, byte[] message) {
    try {
      return parser.parseFrom(message);
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ------------------------------------------------------------------ agent to coordinator

  public static byte[] encodeFromAgent(OutboundMessage message) {
    return serialize(OutboundCodec.encode(message));
  }

  static byte[] encodeOpen(OutboundMessage.Open open, boolean full) {
    AgentMessage.Builder message = OutboundCodec.encode(open).toBuilder();
    if (!full) {
      message
          .getOpenBuilder()
          .clearObeysOverdue()
          .clearAcceptsViewChanges()
          .clearAcceptsBatches()
          .clearAcceptsSameCoverage();
    }
    return serialize(message.build());
  }

  /** Encodes a message as an agent would that knows nothing of graceful releases. */
  static byte[] encodeFromMinimalAgent(OutboundMessage message) {
    AgentMessage.Builder minimal = OutboundCodec.encode(message).toBuilder();
    if (minimal.hasJoin()) {
      minimal.getJoinBuilder().clearHandlesReleaseRequests();
    } else if (minimal.hasReport()) {
      minimal
          .getReportBuilder()
          .clearHandlesReleaseRequests()
          .clearReleasing()
          .clearDemoting()
          .clearForced();
    }
    return serialize(minimal.build());
  }

  public static OpenRequest decodeOpen(byte[] message) {
    return AgentMessageCodec.open(parse(AgentMessage.parser(), message));
  }

  public static FromAgent decodeFromAgent(byte[] message) {
    return AgentMessageCodec.decode(parse(AgentMessage.parser(), message));
  }

  // ------------------------------------------------------------------ coordinator to agent

  /** Returns the encoder for the stream that began with the given message. */
  StreamEncoder encoderFor(byte[] open, Consumer<byte[]> out) {
    StreamEncoder encoder = new StreamEncoder(codec, message -> out.accept(serialize(message)));
    encoder.onOpen(parse(AgentMessage.parser(), open).getOpen());
    return encoder;
  }

  static List<InboundMessage> decodeToAgent(StreamDecoder decoder, byte[] message) {
    return decoder.decode(parse(CoordinatorMessage.parser(), message));
  }

  public byte[] encodeToAgent(ToAgent message) {
    return serialize(codec.encode(message));
  }

  /** Decodes a message for the agent, or returns null if the agent does not recognize it. */
  public static @Nullable InboundMessage decodeToAgent(byte[] message) {
    return InboundCodec.message(parse(CoordinatorMessage.parser(), message));
  }

  public byte[] encodeHint(LeaderHint hint) {
    return serialize(codec.encode(hint));
  }

  static io.baton.agent.internal.protocol.stream.KnownLeader decodeHint(byte[] hint) {
    return InboundCodec.hint(parse(io.baton.proto.v1.LeaderHint.parser(), hint));
  }

  /** Encodes a failure as the status and trailers that gRPC would transmit. */
  StatusRuntimeException encodeFailure(RequestFailure failure) {
    return codec.encode(failure);
  }

  static StreamCloseReason decodeFailure(StatusRuntimeException end) {
    return InboundCodec.closeReason(end.getStatus(), end.getTrailers());
  }
}
