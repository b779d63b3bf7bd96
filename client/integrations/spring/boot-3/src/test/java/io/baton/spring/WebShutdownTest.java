package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.watch.GroupWatch;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.MavenJars;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.testkit.TestCluster;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/** Sends SIGTERM to an application while Tomcat is serving a request. */
@Tag(Tier.GATE)
@Tag(Area.FRAMEWORKS)
@Requires(Need.SPRING_WEB)
final class WebShutdownTest {
  @EnableAutoConfiguration
  @Endpoint(id = "order")
  public static class Shop {
    private final Locks locks;

    Shop(Locks locks) {
      this.locks = locks;
    }

    public static void main(String[] args) {
      SpringApplication.run(Shop.class);
      System.out.println("the shop is open");
    }

    @ReadOperation
    public String order() throws IOException {
      System.out.println("the request is in flight");
      var _ = System.in.read();
      return useLock();
    }

    @EventListener(ContextClosedEvent.class)
    void closing() {
      System.out.println("the handover has ended");
    }

    @PreDestroy
    void destroy() {
      System.out.println("destroyed: " + useLock());
    }

    private String useLock() {
      try (HeldLock lock = locks.tryLock("stock").orElseThrow()) {
        lock.assertValid();
        return "locked";
      }
    }
  }

  @Test
  void aRequestInFlightTakesALockAfterTheRoleHasMoved(@TempDir Path directory) throws Exception {
    int port = FreePorts.one();
    try (TestCluster cluster = TestCluster.start();
        Stream<Path> files = Files.list(MavenJars.SPRING_WEB.directory());
        ChildApplication a =
            new ChildApplication(
                Shop.class,
                cluster,
                directory,
                files.filter(file -> file.toString().endsWith(".jar")),
                "-Dserver.address=127.0.0.1",
                "-Dserver.port=" + port,
                "-Dspring.lifecycle.timeout-per-shutdown-phase=3m",
                "-Dmanagement.endpoints.web.exposure.include=order");
        GroupWatch watch = GroupWatch.builder().endpoints(cluster.endpoint()).group(GROUP).open()) {
      cluster.createGroup(GROUP);
      a.awaitOutput("the shop is open");
      cluster.awaitActive(GROUP, "a");
      cluster.agent(GROUP, "b").start();
      CompletableFuture<HttpResponse<String>> response =
          ChildApplication.get(port, "/actuator/order");
      a.awaitOutput("the request is in flight");

      a.terminate();
      cluster.awaitActive(GROUP, "b");
      a.awaitOutput("the handover has ended");
      a.send("continue");

      assertThat(response.get().body()).isEqualTo("locked");
      assertThat(a.awaitOutput("destroyed: ")).isEqualTo("locked");
      a.awaitExit();
      await("a to leave before its TTL")
          .atMost(Duration.ofSeconds(30))
          .until(() -> !watch.latest().members().containsKey("a"));
    }
  }
}
