package io.baton.spring;

import static io.baton.spring.GuardedApplication.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.testkit.TestGroup;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.CommandLineRunner;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests guarded methods and role methods of beans that are not plain, eager singletons. */
final class BeanKindsTest {
  private final GuardedApplication application = new GuardedApplication();
  private final Diary diary = application.diary;

  @AfterEach
  void stop() {
    application.close();
  }

  static class Cloud {
    @Bean
    static org.springframework.cloud.context.scope.refresh.RefreshScope refreshScope() {
      return new org.springframework.cloud.context.scope.refresh.RefreshScope();
    }

    @Bean
    AtomicInteger generations() {
      return new AtomicInteger();
    }

    static void refresh(ConfigurableApplicationContext context) {
      context
          .getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class)
          .refreshAll();
    }
  }

  /** Records what each instance of a bean does. */
  static class Numbered implements DisposableBean {
    private final Diary diary;
    private final int generation;

    Numbered(Diary diary, AtomicInteger generations) {
      this.diary = diary;
      this.generation = generations.incrementAndGet();
    }

    void record(String event) {
      diary.add(generation + " " + event);
    }

    @Override
    public void destroy() {
      record("is destroyed");
    }
  }

  @RefreshScope
  static class RefreshedJob extends Numbered {
    RefreshedJob(Diary diary, AtomicInteger generations) {
      super(diary, generations);
    }

    @Scheduled(fixedDelay = 5)
    @OnlyWhileActive
    public void poll() {
      record("polls");
    }
  }

  @Test
  void aRefreshReplacesTheScheduleOfAGuardedMethod() {
    var context = application.start(List.of(Cloud.class, RefreshedJob.class));
    application.assertRunsOnlyWhileActive("1 polls");

    for (int i = 0; i < 3; i++) {
      Cloud.refresh(context);
      context.getBean(RefreshedJob.class).record("is used");
    }
    awaitThat(() -> Collections.frequency(diary.lines(), "4 polls") >= 10);

    List<String> lines = diary.lines();
    assertThat(lines.subList(lines.size() - 5, lines.size())).containsOnly("4 polls");
  }

  static class Consumer extends Numbered {
    Consumer(Diary diary, AtomicInteger generations) {
      super(diary, generations);
    }

    @OnActive
    public void open() {
      record("opens in " + CurrentGrant.lease().group());
    }

    @OnPassive
    public void close() {
      record("closes");
    }
  }

  @RefreshScope
  static class RefreshedConsumer extends Consumer {
    RefreshedConsumer(Diary diary, AtomicInteger generations) {
      super(diary, generations);
    }
  }

  @Test
  void aRefreshMovesTheRoleFromTheOldBeanToTheNewOne() {
    var context = application.start(List.of(Cloud.class, RefreshedConsumer.class));
    Cloud.refresh(context);
    application.agent.activate();

    Cloud.refresh(context);
    application.agent.passivate(Cause.RESIGNED);
    Cloud.refresh(context);

    assertThat(diary.lines())
        .containsExactly(
            "1 is destroyed",
            "2 opens in reports",
            "2 closes",
            "2 is destroyed",
            "3 opens in reports",
            "3 closes",
            "3 is destroyed");
  }

  @Scope("prototype")
  static class Prototype extends Consumer {
    Prototype(Diary diary, AtomicInteger generations) {
      super(diary, generations);
    }
  }

  @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class ProxiedPrototype extends Consumer {
    ProxiedPrototype(Diary diary, AtomicInteger generations) {
      super(diary, generations);
    }
  }

  @Lazy
  static class LazyConsumer extends Consumer {
    LazyConsumer(Diary diary, AtomicInteger generations) {
      super(diary, generations);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Prototype.class, ProxiedPrototype.class, LazyConsumer.class})
  void theObjectThatBecameActiveAlsoBecomesPassive(Class<?> type) {
    application.start(List.of(Cloud.class, type));

    application.agent.activate();
    application.agent.passivate(Cause.RESIGNED);

    assertThat(diary.lines()).containsExactly("1 opens in reports", "1 closes");
  }

  @RefreshScope
  static class RefreshedSlots extends Numbered {
    RefreshedSlots(Diary diary, AtomicInteger generations) {
      super(diary, generations);
    }

    @PerSlot
    public void serve(Lease lease) throws InterruptedException {
      record("serves " + lease.slot());
      try {
        new CountDownLatch(1).await();
      } finally {
        record("leaves " + lease.slot());
      }
    }
  }

  @Test
  void aRefreshMovesTheSlotsFromTheOldBeanToTheNewOne() {
    try (Instances instances = Instances.minimal()) {
      instances.cluster.createGroup("orders", TestGroup.sharded(2));
      var context =
          instances.start(
              "a",
              beans -> {
                beans.registerBean(Diary.class, () -> diary);
                new AnnotatedBeanDefinitionReader(beans)
                    .register(Cloud.class, RefreshedSlots.class);
              },
              "baton.group=orders",
              "baton.sharded=true");
      diary.awaitLine("1 serves 0");
      diary.awaitLine("1 serves 1");

      assertThat(CompletableFuture.runAsync(() -> Cloud.refresh(context)))
          .succeedsWithin(Diary.TIMEOUT);

      diary.awaitLine("2 serves 0");
      diary.awaitLine("2 serves 1");
      assertThat(diary.lines())
          .containsSubsequence("1 leaves 0", "1 is destroyed", "2 serves 0")
          .containsSubsequence("1 leaves 1", "1 is destroyed", "2 serves 1");
    }
  }

  static class Job implements Runnable {
    private final Diary diary;

    Job(Diary diary) {
      this.diary = diary;
    }

    @Override
    @Scheduled(fixedDelay = 5)
    @OnlyWhileActive
    public void run() {
      diary.add("runs");
    }
  }

  static class BehindJdkProxy {
    @Bean
    Runnable job(Diary diary) {
      return (Runnable) new ProxyFactory(new Job(diary)).getProxy();
    }
  }

  static class BehindFrozenProxy {
    @Bean
    Job job(Diary diary) {
      ProxyFactory proxy = new ProxyFactory(new Job(diary));
      proxy.setProxyTargetClass(true);
      proxy.setFrozen(true);
      return (Job) proxy.getProxy();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Job.class, BehindJdkProxy.class, BehindFrozenProxy.class})
  void aScheduledMethodIsGuardedWithLazyInitialization(Class<?> type) {
    var context = application.start(List.of(type), "spring.main.lazy-initialization=true");
    context.getBean(Runnable.class);

    application.assertRunsOnlyWhileActive("runs");
  }

  static class Opener implements Runnable {
    @Override
    public void run() {}

    @OnActive
    public void open() {}
  }

  static class HiddenByProxy {
    @Bean
    Runnable opener() {
      return (Runnable) new ProxyFactory(new Opener()).getProxy();
    }
  }

  @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class PerRequest extends Opener {}

  @Lazy
  static class LazyFinalMethod {
    @OnlyWhileActive
    final void pay() {}
  }

  static class NeededByPostProcessor {
    record Processor(Job job) implements BeanPostProcessor, Ordered {
      @Override
      public int getOrder() {
        return 0;
      }
    }

    @Bean
    static Job job(Diary diary) {
      return new Job(diary);
    }

    @Bean
    static Processor processor(Job job) {
      return new Processor(job);
    }
  }

  static class GuardedRunner implements CommandLineRunner {
    @Override
    @OnlyWhileActive
    public void run(String... arguments) {}
  }

  static Stream<Arguments> unguardable() {
    return Stream.of(
        Arguments.of(HiddenByProxy.class, "is not in the interfaces of the bean's proxy"),
        Arguments.of(PerRequest.class, "has the scope \"request\""),
        Arguments.of(LazyFinalMethod.class, "is private, final or static"),
        Arguments.of(NeededByPostProcessor.class, "before Baton could give it a proxy"),
        Arguments.of(GuardedRunner.class, "is called once during startup"));
  }

  @ParameterizedTest
  @MethodSource("unguardable")
  void aBeanThatCannotFollowTheRoleFailsStartup(Class<?> type, String reason) {
    assertThatThrownBy(() -> application.start(List.of(type))).hasStackTraceContaining(reason);
  }

  static class HiddenByDeclaration {
    @Bean
    @Lazy
    Runnable opener() {
      return new Opener();
    }
  }

  @Test
  void aRoleMethodThatStartupCouldNotSeeFailsItsBean() {
    var context = application.start(List.of(HiddenByDeclaration.class));

    assertThatThrownBy(() -> context.getBean("opener"))
        .hasStackTraceContaining("declared type does not show");
  }

  @Lazy
  static class LazyService {
    @OnlyWhileActive
    void pay() {}
  }

  @Test
  void aLazyBeansMethodCountsAsWorkForTheRole() {
    assertThatThrownBy(() -> application.start(List.of(LazyService.class), "baton.sharded=true"))
        .hasStackTraceContaining("also has work for one active instance");
  }
}
