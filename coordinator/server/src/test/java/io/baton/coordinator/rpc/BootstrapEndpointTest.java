package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.proto.v1.BootstrapRequest;
import io.baton.proto.v1.BootstrapServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests who may order the bootstrap while no accounts exist. */
final class BootstrapEndpointTest extends SecuredApiFixture {
  private final AtomicInteger orders = new AtomicInteger();

  BootstrapEndpointTest(@TempDir Path directory) throws Exception {
    super(directory);
    apply(new AccessCommand.EnforceAccess(false));
  }

  @Test
  void onlyACoordinatorOrTheFirstAdminMayOrderTheBootstrap() throws Exception {
    BootstrapEndpoint endpoint =
        new BootstrapEndpoint(new EmptyCoordinator(), AuthInterceptor.open(), Optional.of("admin"));
    try (ApiServer server = start(ClientLimits.DEFAULT, List.of(endpoint))) {
      assertThatThrownBy(() -> order("web-1", server)).hasMessageStartingWith("PERMISSION_DENIED");
      assertThat(orders).hasValue(0);

      order("admin", server);
      order("coordinator-n2", server);
      assertThat(orders).hasValue(2);
    }
  }

  private void order(String name, ApiServer server) throws Exception {
    BootstrapServiceGrpc.newBlockingStub(channel(issue(name, tomorrow), server))
        .bootstrap(BootstrapRequest.getDefaultInstance());
  }

  private final class EmptyCoordinator implements BootstrapEndpoint.Target {
    @Override
    public boolean needsOrder() {
      return true;
    }

    @Override
    public Optional<Path> newestBackup() {
      return Optional.empty();
    }

    @Override
    public boolean order() {
      orders.incrementAndGet();
      return true;
    }
  }
}
