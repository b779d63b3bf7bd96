package io.baton.agent.internal.runtime;

import io.baton.agent.internal.grpc.FromWire;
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

/** The agent's decoders, for fuzzing. */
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
        FuzzTarget.ofMessage("FromWire", CoordinatorMessage.getDefaultInstance(), FromWire::message)
            .withShare(50),
        FuzzTarget.ofBytes(
            "FromWire", m -> m.message(ErrorDetail.getDefaultInstance()), AgentTargets::trailer),
        FuzzTarget.ofMessage(
            "GroupStates", WatchGroupResponse.getDefaultInstance(), AgentTargets::news),
        FuzzTarget.ofText(
                "CoordinatorAddresses",
                text -> CoordinatorAddresses.parse(List.of(text)).forEach(Endpoint::parse),
                "n1:7000, http://n2.test/",
                "[::1%lo]:7000 ::1:7000")
            .refusingWith(IllegalArgumentException.class));
  }

  private static void judge(GetAudienceResponse said) {
    Audience audience = new Audience(said.getVersion(), true, said.getAccountsList());
    said.getAccountsList()
        .forEach(account -> audience.mayBe(account.getName(), "orders", said.getVersion()));
  }

  private static void trailer(byte[] detail) {
    Metadata trailers = new Metadata();
    trailers.put(FromWire.ERROR_DETAIL, detail);
    FromWire.streamEnd(Status.UNAVAILABLE, trailers);
  }

  private static void news(WatchGroupResponse message) {
    GroupStates states = new GroupStates("orders");
    if (states.take(message)) {
      states.snapshot();
    }
  }
}
