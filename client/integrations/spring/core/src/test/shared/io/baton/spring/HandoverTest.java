package io.baton.spring;

import static io.baton.spring.Diary.TIMEOUT;
import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.Role;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests handovers of the active role between two applications. */
final class HandoverTest {
  private final Instances instances = Instances.minimal();
  private final Diary diary = new Diary();
  @TempDir Path directory;

  @AfterEach
  void stop() {
    instances.close();
  }

  static class Reports {
    private final String member;
    private final Diary diary;
    private final CountDownLatch mayFinish;

    Reports(String member, Diary diary, CountDownLatch mayFinish) {
      this.member = member;
      this.diary = diary;
      this.mayFinish = mayFinish;
    }

    @Scheduled(fixedDelay = 20)
    @OnlyWhileActive
    void send() throws InterruptedException {
      Lease lease = CurrentGrant.lease();
      diary.add(member + " begins");
      mayFinish.await();
      lease.assertValid();
      diary.add(
          member + (lease.isReleaseRequested() ? " ends after the release request" : " ends"));
    }

    @OnlyWhileActive
    long epoch() {
      return CurrentGrant.lease().epoch();
    }
  }

  private ConfigurableApplicationContext startReports(String member, CountDownLatch mayFinish)
      throws IOException {
    return instances.start(
        member,
        beans -> beans.registerBean(Reports.class, () -> new Reports(member, diary, mayFinish)),
        "spring.config.location=" + writeReadmeProperties(member).toUri());
  }

  private Path writeReadmeProperties(String member) throws IOException {
    String readme = Files.readString(Path.of("../../../../README.md"));
    int begin = readme.indexOf("baton:\n");
    String yaml = readme.substring(begin, readme.indexOf("```", begin));
    assertThat(yaml).hasLineCount(3);
    return Files.writeString(
        directory.resolve(member + ".yaml"),
        yaml.replaceFirst("endpoints: .*", "endpoints: " + instances.cluster.endpoint()));
  }

  @Test
  void aSwitchoverWaitsForTheJob() throws IOException {
    assertThat(SpringBootVersion.getVersion()).startsWith(OwnVersion.VERSION_PREFIX);
    CountDownLatch mayFinish = new CountDownLatch(1);
    ConfigurableApplicationContext a = startReports("a", mayFinish);
    diary.awaitLine("a begins");
    ConfigurableApplicationContext b = startReports("b", new CountDownLatch(0));
    instances.cluster.awaitReady(GROUP, "b");
    long first = a.getBean(Reports.class).epoch();
    assertThatThrownBy(b.getBean(Reports.class)::epoch).isInstanceOf(NotActiveException.class);

    instances.cluster.switchover(GROUP, "b");
    await().atMost(TIMEOUT).until(() -> a.getBean(Agent.class).group().role() == Role.PASSIVE);
    instances.cluster.advanceTime(Instances.LONG_JOB);
    assertThat(instances.cluster.active(GROUP)).isEmpty();
    mayFinish.countDown();

    diary.awaitLine("b ends");
    assertThat(diary.lines())
        .startsWith("a begins", "a ends after the release request", "b begins");
    assertThat(diary.lines()).containsOnlyOnce("a begins");
    assertThat(b.getBean(Reports.class).epoch()).isGreaterThan(first);
  }

  @Test
  void aShutdownWaitsForTheJobUpToTheDemoteDeadline() throws IOException {
    CountDownLatch mayFinish = new CountDownLatch(1);
    ConfigurableApplicationContext a = startReports("a", mayFinish);
    diary.awaitLine("a begins");
    startReports("b", new CountDownLatch(0));
    instances.cluster.awaitReady(GROUP, "b");

    CompletableFuture<Void> closed = CompletableFuture.runAsync(a::close);
    await().atMost(TIMEOUT).until(() -> instances.cluster.active(GROUP).isEmpty());
    instances.cluster.advanceTime(Instances.LONG_JOB);
    mayFinish.countDown();

    closed.join();
    diary.awaitLine("b ends");
    assertThat(diary.lines())
        .startsWith("a begins", "a ends after the release request", "b begins");
  }

  @Test
  void anInstanceReportsItsMachinesHostNameUnlessOneIsSet() {
    instances.start("a", beans -> {});
    instances.start("b", beans -> {}, "baton.host=");
    instances.start("c", beans -> {}, "baton.host=rack7");

    try (GroupWatch watch =
        GroupWatch.builder().endpoints(instances.cluster.endpoint()).group(GROUP).open()) {
      await().atMost(TIMEOUT).until(() -> watch.latest().members().size() == 3);
      List<String> hosts =
          watch.latest().members().values().stream().map(GroupMember::host).toList();
      assertThat(hosts.get(0)).isNotEmpty();
      assertThat(hosts).endsWith("", "rack7");
    }
  }

  static class LifecycleRecorder implements DisposableBean {
    private final Diary diary;
    private boolean hasFailed;

    LifecycleRecorder(Diary diary) {
      this.diary = diary;
    }

    @OnActive
    @Order(2)
    void consume() {
      diary.add("consumes");
    }

    @OnActive
    @Order(1)
    void load(Lease lease) {
      diary.add("loads for " + lease.group());
    }

    @OnPassive
    @Order(2)
    void fail() {
      if (!hasFailed) {
        hasFailed = true;
        throw new IllegalStateException("injected failure");
      }
      diary.add("stops at the second call");
    }

    @OnPassive
    @Order(1)
    void flush(Cause cause) {
      diary.add("flushes: " + cause);
    }

    @EventListener
    void active(BecameActive event) {
      diary.add("is active");
    }

    @EventListener
    void passive(BecamePassive event) {
      diary.add("is passive");
    }

    @Override
    public void destroy() {
      diary.add("closes its pool");
    }
  }

  @Test
  void becomesActiveAfterStartupAndPassiveBeforeBeansAreDestroyed() {
    ConfigurableApplicationContext a =
        instances.start(
            "a",
            beans -> {
              beans.registerBean(LifecycleRecorder.class, () -> new LifecycleRecorder(diary));
              beans.registerBean(ApplicationRunner.class, () -> arguments -> warmUp(beans));
            });
    instances.cluster.awaitActive(GROUP, "a");

    a.close();

    assertThat(diary.lines())
        .containsExactly(
            "is warm",
            "loads for reports",
            "consumes",
            "is active",
            "flushes: CLOSING",
            "is passive",
            "stops at the second call",
            "closes its pool");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void theMembersProblemNamesTheOnPassiveMethodThatHasFailed(CapturedOutput output) {
    instances.start(
        "a",
        beans ->
            beans.registerBean(
                "recorder", LifecycleRecorder.class, () -> new LifecycleRecorder(diary)));
    instances.cluster.awaitActive(GROUP, "a");

    instances.cluster.expire("a");

    // The problem ends with the member's backoff, so the test reads it in the log.
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(output)
                .contains("group reports: onPassive failed: @OnPassive failed: recorder.fail"));
  }

  private void warmUp(ConfigurableApplicationContext context) {
    await().atMost(TIMEOUT).until(context.getBean(Agent.class)::isConnected);
    instances.cluster.advanceTime(Duration.ofSeconds(30));
    diary.add("is warm");
  }

  @EnableAsync
  static class Mail {
    @Async
    @OnlyWhileActive
    Future<Long> send() {
      return CompletableFuture.completedFuture(CurrentGrant.lease().epoch());
    }

    @OnlyWhileActive
    long prepare() {
      return CurrentGrant.lease().epoch();
    }
  }

  record CallsMailOnActive(Mail mail, Diary diary) {
    @OnActive
    void open() {
      diary.add("prepared under " + mail.prepare());
    }
  }

  @Test
  void aGuardedMethodRunsFromOnActiveAndOnAnAsyncThread() throws Exception {
    ConfigurableApplicationContext a =
        instances.start(
            "a",
            beans -> {
              beans.registerBean(Mail.class);
              beans.registerBean(
                  CallsMailOnActive.class,
                  () -> new CallsMailOnActive(beans.getBean(Mail.class), diary));
            });
    instances.cluster.awaitActive(GROUP, "a");

    assertThat(diary.lines())
        .containsExactly("prepared under " + a.getBean(Mail.class).send().get());
  }
}
