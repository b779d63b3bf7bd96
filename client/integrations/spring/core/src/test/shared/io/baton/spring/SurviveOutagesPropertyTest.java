package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.internal.runtime.DefaultStateDirectory;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.testing.FreePorts;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests the property {@code baton.survive-outages}. */
final class SurviveOutagesPropertyTest {
  private final Instances instances = Instances.minimal();
  private final String home = System.getProperty("user.home");

  @BeforeEach
  void useTemporaryHome(@TempDir Path directory) {
    System.setProperty("user.home", directory.toString());
  }

  @AfterEach
  void stop() {
    System.setProperty("user.home", home);
    instances.close();
  }

  @Test
  void theInstanceGetsAStateDirectoryAndAnIdThatOutlastsARestart() {
    String address = "127.0.0.1:" + FreePorts.one();

    ConfigurableApplicationContext context =
        instances.start(
            "",
            beans -> {},
            "baton.survive-outages=true",
            "baton.peers.address=" + address,
            "baton.peers.insecure=true");

    Path directory = DefaultStateDirectory.of(address);
    assertThat(directory).isNotEmptyDirectory();
    assertThat(context.getBean(ConfiguredGroups.class).defaultGroup().member())
        .isEqualTo(Agent.generateMemberId(directory));
  }

  @Test
  void anAddressThatPeersCannotReachNamesTheProperty() {
    assertThatThrownBy(() ->
            instances.start(
                "a",
                beans -> {},
                "baton.survive-outages=true",
                "baton.peers.bind=127.0.0.1:" + FreePorts.one(),
                "baton.peers.address=0.0.0.0:7090"))
        .hasStackTraceContaining("baton.survive-outages")
        .hasStackTraceContaining("cannot reach");
  }
}
