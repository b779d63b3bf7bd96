package io.baton.coordinator.rpc;

import com.google.protobuf.Message;
import io.baton.coordinator.state.GroupSpec;
import io.baton.jepsen.fuzz.Target;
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

/** The decoders of requests, for fuzzing. */
public final class RpcTargets {
  private RpcTargets() {}

  public static List<Target> all() {
    return Stream.of(
            Target.ofMessage(
                    "AgentMessageCodec",
                    AgentMessage.getDefaultInstance(),
                    AgentMessageCodec::decode)
                .withShare(50),
            Target.ofMessage(
                "AgentMessageCodec",
                Open.getDefaultInstance(),
                open -> AgentMessageCodec.open(AgentMessage.newBuilder().setOpen(open).build())),
            Target.ofMessage(
                "SpecCodec",
                io.baton.proto.v1.GroupSpec.getDefaultInstance(),
                spec -> SpecCodec.decode(spec, GroupSpec.DEFAULT)),
            Target.ofMessage(
                "AccountCodec", ChangeAccessRequest.getDefaultInstance(), AccountCodec::command),
            Target.ofText("PageToken", text -> PageToken.parse(text).slot(), "orders", "orders/17"),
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
        .map(target -> target.refusingWith(InvalidRequest.class))
        .toList();
  }

  private static <M extends Message> Target request(M type, Target.Decoder<M> decoder) {
    return Target.ofMessage("RequestCodec", type, decoder).withShare(6);
  }
}
