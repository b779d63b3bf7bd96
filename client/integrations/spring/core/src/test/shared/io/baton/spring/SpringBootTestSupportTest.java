package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.NotActiveException;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.testkit.FakeAgent;
import io.baton.testkit.TestCluster;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;

/**
 * Tests the supported ways to run an application in a test suite. Spring keeps all of these
 * contexts cached at the same time.
 */
final class SpringBootTestSupportTest {
  static class Reports {
    private final AtomicInteger promotions = new AtomicInteger();

    @OnActive
    void promoted() {
      promotions.incrementAndGet();
    }

    int promotions() {
      return promotions.get();
    }

    @OnlyWhileActive
    String group() {
      return CurrentGrant.lease().group();
    }
  }

  @ImportAutoConfiguration(BatonAutoConfiguration.class)
  @Import(Reports.class)
  static class Application {}

  static class Cluster {
    @Bean
    TestCluster cluster() {
      return TestCluster.start();
    }
  }

  static class Fake {
    @Bean
    FakeAgent agent() {
      return new FakeAgent("reports", "a");
    }
  }

  /**
   * Runs with production-like properties that cannot work in a test: the state directory cannot be
   * created, and no coordinator listens at the endpoint.
   */
  @TestPropertySource(
      properties = {
        "baton.group=reports",
        "baton.endpoints=127.0.0.1:1",
        "baton.state-directory=pom.xml/baton",
        "spring.main.web-application-type=none",
        "spring.main.banner-mode=off"
      })
  abstract static class ActiveFromTheStart {
    @Test
    void leasesAndLocksWork(@Autowired Reports reports, @Autowired Locks locks) {
      assertThat(reports.group()).isEqualTo("reports");
      assertThat(reports.promotions()).isPositive();
      try (HeldLock lock = locks.tryLock("daily").orElseThrow()) {
        assertThat(locks.tryLock(lock.name())).isEmpty();
      }
    }
  }

  @Nested
  @SpringBootTest(classes = {Application.class, Cluster.class})
  class WithATestCluster extends ActiveFromTheStart {}

  @Nested
  @SpringBootTest(
      classes = {Application.class, Cluster.class},
      properties = "baton.zone=other")
  class WithASecondCachedContext extends ActiveFromTheStart {}

  @Nested
  @SpringBootTest(classes = {Application.class, Cluster.class})
  class WithTheFirstContextAgain extends ActiveFromTheStart {}

  @Nested
  @SpringBootTest(
      classes = Application.class,
      properties = {"baton.local=true", "baton.fence.enabled=true"})
  @TestPropertySource(properties = "baton.endpoints=")
  class InLocalMode extends ActiveFromTheStart {}

  @Nested
  @SpringBootTest(
      classes = {Application.class, Fake.class},
      properties = {"baton.group=reports", "spring.main.web-application-type=none"})
  class WithAFakeAgent {
    @Test
    void theTestSetsTheRole(@Autowired Reports reports, @Autowired FakeAgent agent) {
      assertThatThrownBy(reports::group).isInstanceOf(NotActiveException.class);

      agent.activate();

      assertThat(reports.promotions()).isEqualTo(1);
      assertThat(reports.group()).isEqualTo("reports");
    }
  }
}
