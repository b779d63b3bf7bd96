package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.ListGroupsResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that the CLI does not connect to coordinators through a JVM-wide HTTP proxy. */
@Timeout(30)
class ProxyBypassTest {
  private static final int CLOSED_PORT = 1;

  private final ProxySelector originalSelector = ProxySelector.getDefault();

  @AfterEach
  void restore() {
    ProxySelector.setDefault(originalSelector);
  }

  @Test
  void bypassesAnUnreachableProxy() {
    ProxySelector.setDefault(
        ProxySelector.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), CLOSED_PORT)));
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      coordinator.replies(ListGroupsResponse.getDefaultInstance());

      CommandRun run = CommandRun.of("groups", "-e", coordinator.address());

      assertThat(run.err()).isEmpty();
      assertThat(run.code()).isZero();
    }
  }
}
