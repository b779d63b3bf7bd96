package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the recipe's check on a machine whose address is not a loopback address. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.REDIS})
@WithTestbed
@Timeout(120)
final class RedisNetworkIT {
  private final RedisNode node;

  RedisNetworkIT(Testbed testbed) {
    node = new RedisNode(testbed.machine("a"));
    node.environment.put("BATON_ADDRESS", node.fixture.address());
  }

  @ParameterizedTest
  @CsvSource({"bind 127.0.0.1, bind *", "protected-mode yes, requirepass first"})
  void aServerThatAdmitsOnlyLoopbackIsRefusedWithItsLine(String line, String remedy)
      throws Exception {
    Path file = node.fixture.configure(line).configuration();

    assertThat(node.failureOf("check"))
        .contains("line " + Files.readAllLines(file).size() + " of " + file);

    node.fixture.configure(remedy);
    assertThat(node.run("check")).containsKey("operations");
  }
}
