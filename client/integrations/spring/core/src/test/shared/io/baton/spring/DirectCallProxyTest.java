package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.job.JobRun;
import io.baton.agent.lock.HeldLock;
import io.baton.spring.internal.ConfigurationException;
import io.baton.testkit.FakeAgent;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

/** A bean's direct calls are guarded, or the bean fails startup. */
final class DirectCallProxyTest {
  private final FakeAgent agent = new FakeAgent("reports", "a");

  @Retention(RetentionPolicy.RUNTIME)
  @Scheduled(fixedDelayString = "1d")
  @RunOnce
  @interface Daily {}

  @Retention(RetentionPolicy.RUNTIME)
  @interface Unrelated {}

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

  static final class PrivateJob {
    @Daily
    @SuppressWarnings("UnusedMethod")
    private void run() {}
  }

  static class AnnotatedHelper extends Plain {
    @Unrelated
    @SuppressWarnings("UnusedMethod")
    private void helper() {}
  }

  static class FinalJob {
    @Daily
    public final void run() {}
  }

  static class StaticJob {
    @Daily
    static void run() {}

    void other() {}
  }

  static class SelfCall extends Plain {
    void runNow() {
      run();
    }
  }

  static class SelfReference extends Plain {
    Runnable runLater() {
      return this::run;
    }
  }

  static class SelfCallWithRun {
    @Daily
    public void run(JobRun run) {}

    void runNow(List<JobRun> runs) {
      run(runs.get(0));
    }
  }

  static class LazySelf extends Plain {
    @Autowired @Lazy LazySelf self;

    void runThroughField() {
      self.run();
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
  void ordinaryBeansAreGuarded() {
    BehindInterface behindInterface = new BehindInterface();
    ProxyFactory jdkProxy = new ProxyFactory(behindInterface);
    List<Class<? extends Plain>> types =
        List.of(Configuring.class, FinalMethod.class, AnnotatedHelper.class, OpenField.class);
    try (var context =
        JobApplication.start(beans -> {
          beans.registerBean(FakeAgent.class, () -> agent);
          beans.registerBean("proxy", Runnable.class, () -> (Runnable) jdkProxy.getProxy());
          beans.registerBean(PrivateJob.class);
          beans.registerBean(LazySelf.class);
          types.forEach(type -> beans.registerBean(type));
        })) {
      agent.jobs().advanceTime(Duration.ZERO);
      types.forEach(type -> context.getBean(type).run());
      context.getBean("proxy", Runnable.class).run();
      context.getBean(LazySelf.class).runThroughField();

      assertThat(agent.jobs().attempts())
          .hasSize(types.size() + 3)
          .allMatch(each -> each.failure().isEmpty());
      assertThat(types).allSatisfy(type -> assertGuarded(context.getBean(type)));
      assertGuarded(behindInterface);
      assertGuarded(context.getBean(LazySelf.class));
    }
  }

  private static void assertGuarded(Plain bean) {
    assertThat(bean.locked).containsExactly(false, true);
  }

  static Stream<Arguments> unguardable() {
    return Stream.of(
        Arguments.of(FinalClass.class, "its class is final"),
        Arguments.of(FinalJob.class, "final or static"),
        Arguments.of(StaticJob.class, "final or static"),
        Arguments.of(PrivateListener.class, "onRefresh"),
        Arguments.of(SelfCall.class, "runNow calls it"),
        Arguments.of(SelfReference.class, "runLater calls it"),
        Arguments.of(SelfCallWithRun.class, "runNow calls it"),
        Arguments.of(Circular.class, "@Lazy"));
  }

  @ParameterizedTest
  @MethodSource("unguardable")
  void aBeanWhoseCallsCannotBeGuardedFailsStartup(Class<?> type, String message) {
    assertThatThrownBy(() ->
            JobApplication.start(
                    beans -> beans.registerBean(type),
                    "baton.local=true",
                    "spring.main.allow-circular-references=true")
                .close())
        .rootCause()
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(message);
  }

  static class Invoices {
    @Scheduled(cron = "-")
    @RunOnce
    public String create(JobRun run) {
      run.assertValid();
      return run.name() + " " + run.dueTime() + " " + (run.epoch() == CurrentGrant.get().epoch());
    }

    @Scheduled(cron = "-")
    @RunOnce
    public Instant send() {
      return CurrentGrant.run().dueTime();
    }
  }

  static class Caller {
    final List<Instant> dueTimes = new ArrayList<>();
    @Autowired Invoices invoices;

    @Scheduled(fixedRateString = "1d")
    @RunOnce
    public void run() {
      dueTimes.add(invoices.send());
    }
  }

  @Test
  void aCallGetsAValidRunWithTheDueTimeOfItsArgumentOrOfTheCallingJob() {
    try (var context =
        JobApplication.start(beans -> {
          beans.registerBean(FakeAgent.class, () -> agent);
          beans.registerBean(Invoices.class);
          beans.registerBean(Caller.class);
        })) {
      Invoices invoices = context.getBean(Invoices.class);
      agent.jobs().advanceTime(Duration.ZERO);

      assertThat(invoices.create(DirectRun.dueAt(Instant.parse("2030-01-01T06:00:00Z"))))
          .isEqualTo("Invoices.create 2030-01-01T06:00:00Z true");
      assertThatThrownBy(() -> invoices.create(null)).hasMessageContaining("DirectRun.now()");
      assertThat(context.getBean(Caller.class).dueTimes)
          .containsExactly(agent.jobs().attempts().get(0).run().dueTime());
    }
  }

  @Test
  void aMockAgentWithoutAHandleFailsTheStartAndNamesTheFake() {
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

    assertThatThrownBy(
            () -> JobApplication.start(beans -> beans.registerBean(Agent.class, () -> mock)))
        .hasStackTraceContaining("use the test kit's FakeAgent");
  }
}
