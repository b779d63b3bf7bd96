package io.baton.coordinator.rpc.query;

import com.google.protobuf.Message;
import io.baton.coordinator.rpc.codec.AccountCodec;
import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.codec.RequestCodec;
import io.baton.coordinator.rpc.codec.SpecCodec;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.jepsen.fuzz.FuzzTarget;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.UpdateGroupRequest;
import java.util.List;
import java.util.stream.Stream;

/** Provides fuzz targets for the decoders of gRPC requests. */
public final class RpcTargets {
  private RpcTargets() {}

  public static List<FuzzTarget> all() {
    return Stream.of(
            FuzzTarget.ofMessage(
                    "AgentMessageCodec",
                    AgentMessage.getDefaultInstance(),
                    AgentMessageCodec::decode)
                .withWeight(50),
            FuzzTarget.ofMessage(
                "AgentMessageCodec",
                Open.getDefaultInstance(),
                open -> AgentMessageCodec.open(AgentMessage.newBuilder().setOpen(open).build())),
            FuzzTarget.ofMessage(
                "SpecCodec",
                io.baton.proto.v1.GroupSpec.getDefaultInstance(),
                spec -> SpecCodec.decode(spec, GroupSpec.DEFAULT)),
            FuzzTarget.ofMessage(
                "AccountCodec", ChangeAccessRequest.getDefaultInstance(), AccountCodec::command),
            FuzzTarget.ofText(
                "PageToken", text -> PageToken.parse(text).slot(), "orders", "orders/17"),
            request(
                UpdateGroupRequest.getDefaultInstance(),
                update -> RequestCodec.update(update, GroupSpec.DEFAULT, 0)),
            request(CreateGroupRequest.getDefaultInstance(), RequestCodec::create),
            request(DeleteGroupRequest.getDefaultInstance(), RequestCodec::delete),
            request(SwitchoverRequest.getDefaultInstance(), RequestCodec::switchover),
            request(FailoverRequest.getDefaultInstance(), RequestCodec::failover),
            request(RevokeRequest.getDefaultInstance(), RequestCodec::revoke),
            request(DrainRequest.getDefaultInstance(), RequestCodec::drain),
            request(PauseRequest.getDefaultInstance(), RequestCodec::pause),
            request(AcknowledgeRequest.getDefaultInstance(), RequestCodec::acknowledge),
            request(AddCoordinatorRequest.getDefaultInstance(), RequestCodec::coordinator))
        .map(target -> target.rejectingWith(InvalidRequestException.class))
        .toList();
  }

  private static <M extends Message> FuzzTarget request(M type, FuzzTarget.Decoder<M> decoder) {
    return FuzzTarget.ofMessage("RequestCodec", type, decoder).withWeight(6);
  }
}
