package io.baton.agent.internal.watch;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.port.PortAccessPolicy;
import io.baton.agent.internal.witness.IncarnationRecord;
import io.baton.jepsen.fuzz.FuzzTarget;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GetAudienceResponse;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.tls.CoordinatorAddresses;
import io.baton.tls.HostPort;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.UUID;

/** Provides fuzz targets for the agent's decoders. */
public final class AgentTargets {
  private AgentTargets() {}

  public static List<FuzzTarget> all() {
    return List.of(
        FuzzTarget.ofText(
            "StateDirectory",
            text -> IncarnationRecord.parse(text, "boot:1:2"),
            ("\nboot:1:2 " + new UUID(1, 2) + " STARTED boot pid:[1] 7 500 12 a%20b end\n")
                .repeat(3)),
        FuzzTarget.ofMessage(
            "Audience", GetAudienceResponse.getDefaultInstance(), AgentTargets::checkAccess),
        FuzzTarget.ofMessage(
                "InboundCodec", CoordinatorMessage.getDefaultInstance(), InboundCodec::message)
            .withWeight(50),
        FuzzTarget.ofBytes(
            "InboundCodec",
            m -> m.message(ErrorDetail.getDefaultInstance()),
            AgentTargets::decodeTrailer),
        FuzzTarget.ofMessage(
            "GroupViewAssembler",
            WatchGroupResponse.getDefaultInstance(),
            AgentTargets::assembleView),
        FuzzTarget.ofText(
                "CoordinatorAddresses",
                text -> CoordinatorAddresses.parse(List.of(text)).forEach(HostPort::parse),
                "n1:7000, http://n2.test/",
                "[::1%lo]:7000 ::1:7000")
            .rejectingWith(IllegalArgumentException.class));
  }

  private static void checkAccess(GetAudienceResponse response) {
    PortAccessPolicy policy =
        new PortAccessPolicy(response.getVersion(), true, response.getAccountsList());
    response
        .getAccountsList()
        .forEach(account -> policy.mayActAs(account.getName(), "orders", response.getVersion()));
  }

  private static void decodeTrailer(byte[] detail) {
    Metadata trailers = new Metadata();
    trailers.put(InboundCodec.ERROR_DETAIL, detail);
    InboundCodec.closeReason(Status.UNAVAILABLE, trailers);
  }

  private static void assembleView(WatchGroupResponse message) {
    GroupViewAssembler assembler = new GroupViewAssembler("orders");
    if (assembler.accept(message)) {
      assembler.takeView().snapshot();
    }
  }
}
