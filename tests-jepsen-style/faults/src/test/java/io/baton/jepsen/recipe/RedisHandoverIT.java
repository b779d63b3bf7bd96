package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.RedisNode.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a planned move of a Redis primary harms neither its data nor its clients. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.REDIS)
@WithTestbed
@Timeout(300)
final class RedisHandoverIT {
  private final RedisNode primary;
  private final RedisNode replica;

  RedisHandoverIT(Testbed testbed) throws Exception {
    primary = new RedisNode(testbed.machine("a")).startAsPrimary();
    replica = new RedisNode(testbed.machine("a")).start().follow(primary);
  }

  @Test
  void aReplicaThatWouldEvictThePrimarysDataHasAnObstacle() throws Exception {
    primary.request("SETRANGE large 8000000 x");
    replica.request("CONFIG SET maxmemory 4mb maxmemory-policy allkeys-lru");
    eventually(() -> obstacle().contains("exceeds its maxmemory"));

    // The primary of a full cache evicts just as much.
    primary.request("CONFIG SET maxmemory 4mb");
    eventually(() -> obstacle().isEmpty());
  }

  @Test
  void aReplicaThatWouldRejectALoginOfThePrimaryHasAnObstacle() throws Exception {
    primary.request("ACL SETUSER app on >s3cret ~* +@all");
    primary.request("ACL SETUSER retired off >old");
    eventually(() -> obstacle().matches(".*lock out clients.* app"));

    replica.request("ACL SETUSER app on >next >s3cret ~* +@all");
    eventually(() -> obstacle().isEmpty());

    replica.request("ACL SETUSER app <s3cret");
    eventually(() -> obstacle().endsWith("app"));
    replica.run("promote");
    assertThat(obstacle()).isEmpty();
  }

  /** Job queues retry after a closed connection, but exit after the error UNBLOCKED. */
  @Test
  void aDemotionDisconnectsABlockedClientWithoutAnError() throws Exception {
    try (Socket worker = new Socket(primary.fixture.machine().address(), primary.fixture.port())) {
      worker.getOutputStream().write("BLPOP jobs 0\r\n".getBytes(US_ASCII));
      eventually(() -> primary.request("INFO clients").contains("blocked_clients:1"));

      primary.run("demote");

      assertThat(new String(worker.getInputStream().readAllBytes(), US_ASCII)).isEmpty();
    }
  }

  private String obstacle() throws Exception {
    return replica.run("probe").getOrDefault("obstacle", "");
  }
}
