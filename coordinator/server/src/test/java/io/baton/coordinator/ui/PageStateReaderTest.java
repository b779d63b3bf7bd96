package io.baton.coordinator.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.FakeCoordinator;
import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TrustSettings;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.RequestId;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the drains that the status page gets from the real API. */
@Tag(Tier.SLOW)
final class PageStateReaderTest {
  private final FakeCoordinator coordinator;
  private final InProcessApi api;
  private final LeaderForwarder leader;

  PageStateReaderTest() throws IOException {
    coordinator = new FakeCoordinator("n1", TrustSettings.NONE, ClientLimits.DEFAULT);
    api = coordinator.server.inProcess();
    leader =
        new LeaderForwarder(
            api,
            (id, address) -> {
              throw new AssertionError("there is no other coordinator");
            },
            TrustSettings.NONE);
  }

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void aDrainHasItsOperatorEvenIfItBeganBeforeThePageWasOpened() {
    drain("app-1", true, "new disk");
    drain("app-2", true, "new fan");
    PageStateReader reader = reader();
    assertThat(next(reader).drains()).contains("app-1", "ann", "new disk", "new fan");

    drain("app-1", false, "done");
    drain("app-1", true, "two disks");
    drain("app-2", false, "done");
    assertThat(next(reader).drains()).contains("two disks").doesNotContain("new disk", "app-2");
  }

  private void drain(String host, boolean drained, String reason) {
    DrainRequest request =
        DrainRequest.newBuilder()
            .setId(RequestId.newBuilder().setClient(UUID.randomUUID().toString()).setSequence(1))
            .setActor(Actor.newBuilder().setName("ann").setReason(reason))
            .setHost(host)
            .setUndrain(!drained)
            .build();
    var _ = ApiTimeouts.await(api.callAsCoordinator(AdminServiceGrpc.getDrainMethod(), request));
  }

  private PageStateReader reader() {
    return new PageStateReader(api, GroupScope.ALL, leader.hello().getRevision());
  }

  private PageState next(PageStateReader reader) {
    HelloResponse own = leader.hello();
    return reader.next(own, leader.status(own, GroupScope.ALL));
  }
}
