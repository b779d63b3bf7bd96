package io.baton.agent.internal.watch;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.port.PortAccessPolicy;
import io.baton.agent.internal.transport.CoordinatorEndpoint;
import io.baton.jepsen.fuzz.FuzzTarget;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GetAudienceResponse;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.tls.CoordinatorAddresses;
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
            text -> StateDirectory.listed(text, "boot:1:2"),
            ("\nboot:1:2 " + new UUID(1, 2) + "\n").repeat(3)),
        FuzzTarget.ofMessage(
            "Audience", GetAudienceResponse.getDefaultInstance(), AgentTargets::judge),
        FuzzTarget.ofMessage(
                "InboundCodec", CoordinatorMessage.getDefaultInstance(), InboundCodec::message)
            .withShare(50),
        FuzzTarget.ofBytes(
            "InboundCodec",
            m -> m.message(ErrorDetail.getDefaultInstance()),
            AgentTargets::trailer),
        FuzzTarget.ofMessage(
            "GroupViewAssembler", WatchGroupResponse.getDefaultInstance(), AgentTargets::news),
        FuzzTarget.ofText(
                "CoordinatorAddresses",
                text ->
                    CoordinatorAddresses.parse(List.of(text)).forEach(CoordinatorEndpoint::parse),
                "n1:7000, http://n2.test/",
                "[::1%lo]:7000 ::1:7000")
            .refusingWith(IllegalArgumentException.class));
  }

  private static void judge(GetAudienceResponse said) {
    PortAccessPolicy audience =
        new PortAccessPolicy(said.getVersion(), true, said.getAccountsList());
    said.getAccountsList()
        .forEach(account -> audience.mayBe(account.getName(), "orders", said.getVersion()));
  }

  private static void trailer(byte[] detail) {
    Metadata trailers = new Metadata();
    trailers.put(InboundCodec.ERROR_DETAIL, detail);
    InboundCodec.streamEnd(Status.UNAVAILABLE, trailers);
  }

  private static void news(WatchGroupResponse message) {
    GroupViewAssembler states = new GroupViewAssembler("orders");
    if (states.take(message)) {
      states.snapshot();
    }
  }
}
