package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the per-client limits and the errors that a client gets when it exceeds them. */
@Tag(Tier.SLOW)
final class ClientLimitsTest extends SecuredApiFixture {
  ClientLimitsTest(@TempDir Path directory) throws Exception {
    super(directory);
  }

  @Test
  void rateLimitsUnauthenticatedClients() throws Exception {
    try (ApiServer strict = start(new ClientLimits(CONNECTIONS, 5, 1, 2, 2, 1))) {
      var anonymous = AdminServiceGrpc.newBlockingStub(channel(Credentials.NONE, strict));

      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(1))
          .untilAsserted(() ->
              assertThatThrownBy(() -> anonymous.listGroups(LIST))
                  .hasMessageContaining("limits.rate"));
    }
  }

  @Test
  void recordsTheAuthenticatedNameAndLimitsTheNumberOfGroups() throws Exception {
    var admin = admin(issue("operator", tomorrow));
    var _ = admin.createGroup(create("second"));

    assertThat(api.submitted.get(0).actor().name()).isEqualTo("operator (certificate) as root");
    assertThatThrownBy(() -> admin.createGroup(create("third")))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED: limits.groups");
  }

  @Test
  void limitsStreamsPerClientAndClosesWatchesOfARevokedAccount() throws Exception {
    var watches = WatchServiceGrpc.newBlockingStub(channel(token("secret")));
    var open =
        Stream.generate(() -> watches.watch(WatchRequest.getDefaultInstance())).limit(5).toList();
    await().atMost(Duration.ofMinutes(1)).until(() -> api.watches.size() == 5);
    assertRejected(
        "RESOURCE_EXHAUSTED",
        "limits.streams",
        () -> watches.watch(WatchRequest.getDefaultInstance()).next());
    assertThat(admin(issue("operator", tomorrow)).listGroups(LIST).getGroupsCount()).isOne();

    apply(new AccessCommand.RevokeAccess("viewer"));
    core.execute(() -> api.watches.forEach(watch -> watch.deliver(List.of(), 1)));

    assertRejected("UNAUTHENTICATED", "revoked", open.get(0)::next);
    await().atMost(Duration.ofMinutes(1)).until(() -> api.cancelled == 5);
  }

  @Test
  void rejectsCallsOnAnExcessConnectionUntilAnotherCloses() throws Exception {
    Credentials viewer = token("secret");
    for (int i = 0; i < CONNECTIONS; i++) {
      var _ = admin(viewer).listGroups(LIST);
    }
    var excess = admin(viewer);
    assertRejected("RESOURCE_EXHAUSTED", "limits.connections", () -> excess.listGroups(LIST));

    channels.get(0).shutdownNow();
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> excess.listGroups(LIST).getGroupsCount() == 1);
  }

  @Test
  void theErrorForAnOversizedMessageStatesTheLimit() throws Exception {
    var admin = admin(issue("operator", tomorrow));
    assertThatThrownBy(() -> admin.createGroup(create("x".repeat(ApiServer.MAX_MESSAGE_BYTES))))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED")
        .hasMessageContaining("maximum size 262144");
  }
}
