package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.spring.internal.FenceScope;
import io.baton.spring.internal.GrantScope;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import io.baton.testkit.FakeLease;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests the outcomes of an {@link Error} that {@link FullHeapTest} reaches only by chance. */
final class AfterErrorTest {
  @Test
  void aScopeThatWasNeverClosedEndsWithItsMethod() {
    assertThat(leakScope(1)).containsExactly(1L);
    assertThat(leakScope(2)).containsExactly(2L);

    assertThat(GrantScope.lease(GROUP)).isEmpty();
    assertThat(FenceScope.tokens()).isEmpty();
  }

  private static List<Long> leakScope(long epoch) {
    var _ = GrantScope.enter(new FakeLease(GROUP, 0, epoch));
    return FenceScope.tokens().stream().map(token -> token.epoch()).toList();
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.FRAMEWORKS)
  void aBrokenAgentFailsBothLivenessProbes() throws Exception {
    int port = FreePorts.one();
    try (Instances instances = new Instances()) {
      ConfigurableApplicationContext a =
          instances.start("a", beans -> {}, "baton.http=127.0.0.1:" + port);
      instances.cluster.runtimeOf("a").errors().record(new OutOfMemoryError());
      assertThat(ChildApplication.get(port, "/live").get().statusCode()).isEqualTo(200);

      instances.cluster.runtimeOf("a").errors().record(new NoClassDefFoundError("Codec"));

      assertThat(ChildApplication.get(port, "/live").get().statusCode()).isEqualTo(503);
      assertThat(a.getBean(Agent.class).problem().orElseThrow()).contains("broken", "Codec");
      await()
          .atMost(Diary.TIMEOUT)
          .until(() ->
              a.getBean(ApplicationAvailability.class).getLivenessState() == LivenessState.BROKEN);
    }
  }
}
