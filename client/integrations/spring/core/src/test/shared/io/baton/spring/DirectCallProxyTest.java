package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.lock.HeldLock;
import io.baton.testkit.FakeAgent;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Every bean that had {@code @RunOnce} without a proxy keeps working, guarded or with a warning.
 */
@ExtendWith(OutputCaptureExtension.class)
final class DirectCallProxyTest {
  private final FakeAgent agent = new FakeAgent("reports", "a");

  @Retention(RetentionPolicy.RUNTIME)
  @Scheduled(fixedDelayString = "1d")
  @RunOnce
  @interface Daily {}

  static class Plain {
    final List<Boolean> locked = new ArrayList<>();

    @Daily
    public void run() {
      locked.add(CurrentGrant.get() instanceof HeldLock);
    }
  }

  static class BehindInterface extends Plain implements Runnable {}

  @Configuration
  static class Configuring extends Plain {
    @Bean
    String name() {
      return "name";
    }
  }

  static final class FinalClass extends Plain {}

  static class FinalMethod extends Plain {
    final void other() {}
  }

  static class PrivateListener extends Plain {
    @EventListener(ContextRefreshedEvent.class)
    @SuppressWarnings("UnusedMethod")
    private void onRefresh() {}
  }

  static class PrivateJob {
    @Daily
    private void run() {}

    void runNow() {
      run();
    }

    Runnable runLater() {
      return this::run;
    }
  }

  static class OpenField extends Plain {
    int count;
  }

  static class Circular extends Plain {
    @Autowired Circular self;

    void runThroughField() {
      self.run();
    }
  }

  @Test
  void beansAreGuardedOrReported(CapturedOutput output) {
    BehindInterface behindInterface = new BehindInterface();
    ProxyFactory jdkProxy = new ProxyFactory(behindInterface);
    List<Class<?>> types =
        List.of(
            Configuring.class,
            FinalClass.class,
            FinalMethod.class,
            PrivateListener.class,
            PrivateJob.class,
            OpenField.class,
            Circular.class);
    try (var context =
        JobApplication.start(
            beans -> {
              beans.registerBean(FakeAgent.class, () -> agent);
              beans.registerBean("plain", Plain.class);
              beans.registerBean("proxy", Runnable.class, () -> (Runnable) jdkProxy.getProxy());
              types.forEach(type -> beans.registerBean(type));
            },
            "spring.main.allow-circular-references=true")) {
      agent.jobs().advanceTime(Duration.ZERO);
      Plain plain = context.getBean("plain", Plain.class);
      Plain configuring = context.getBean(Configuring.class);
      plain.run();
      configuring.run();
      context.getBean("proxy", Runnable.class).run();

      assertThat(agent.jobs().attempts())
          .hasSize(types.size() + 2)
          .allMatch(each -> each.failure().isEmpty());
      assertThat(List.of(plain.locked, configuring.locked, behindInterface.locked))
          .containsOnly(List.of(false, true));
      assertThat(
              output
                  .getAll()
                  .lines()
                  .filter(line -> line.contains("a direct call would take"))
                  .map(line -> line.replaceAll(".*because (.*?)\\..*", "$1")))
          .containsExactlyInAnyOrder(
              "its class is final or sealed",
              "the method other is private, final or static",
              "the method onRefresh is private, final or static",
              "runNow calls it from within the same bean",
              "runLater calls it from within the same bean",
              "the field count is neither private, final nor injected",
              "the bean is part of a circular reference");
    }
  }

  static final class Strict {
    @Scheduled(cron = "@daily")
    @RunOnce(strict = true)
    void run() {}
  }

  @Test
  void aStrictJobThatCannotBeGuardedFailsStartup() {
    assertThatThrownBy(
            () ->
                JobApplication.start(beans -> beans.registerBean(Strict.class), "baton.local=true")
                    .close())
        .hasStackTraceContaining("because its class is final");
  }

  static class Counter {
    final AtomicInteger calls = new AtomicInteger();

    @Scheduled(cron = "-")
    @RunOnce
    void run() {
      calls.incrementAndGet();
    }
  }

  @Test
  void aMockAgentWithoutHandlesKeepsWorking(CapturedOutput output) {
    InvocationHandler unstubbed =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "hashCode" -> 0;
              case "equals", "isConnected" -> false;
              case "groups" -> Set.of();
              default -> null;
            };
    Class<?>[] types = {Agent.class};
    Agent mock = (Agent) Proxy.newProxyInstance(Agent.class.getClassLoader(), types, unstubbed);
    try (var context =
        JobApplication.start(
            beans -> {
              beans.registerBean(Agent.class, () -> mock);
              beans.registerBean(Counter.class);
            })) {
      context.getBean(Counter.class).run();

      assertThat(context.getBean(Counter.class).calls).hasValue(1);
      assertThat(output).contains("without its lock");
    }
  }
}
