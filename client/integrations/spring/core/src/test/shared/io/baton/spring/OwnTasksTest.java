package io.baton.spring;

import static io.baton.spring.GuardedApplication.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.NotActiveException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TimerTask;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.MessageDeliveryException;
import org.springframework.messaging.support.ExecutorSubscribableChannel;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** Tests the guard with beans that register their own tasks, or call their own methods. */
final class OwnTasksTest {
  private static final String ALL_SCHEDULED = "baton.while-active.scheduled=true";
  private static final Duration OFTEN = Duration.ofMillis(5);

  private final GuardedApplication application = new GuardedApplication();

  @AfterEach
  void stop() {
    application.close();
  }

  static class Poller {
    private final Diary diary;

    Poller(Diary diary) {
      this.diary = diary;
    }

    @OnlyWhileActive
    public void poll() {
      diary.add("polls");
    }

    @OnlyWhileActive
    public void store(long id, String value, double weight) {}
  }

  static class Configurer extends Poller implements SchedulingConfigurer {
    Configurer(Diary diary) {
      super(diary);
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addFixedDelayTask(this::poll, OFTEN);
      Runnable task = () -> store(1, "value", 2);
      tasks.addFixedRateTask(new FixedRateTask(task, OFTEN, Duration.ZERO));
    }
  }

  @Test
  void thePropertyGuardsAConfigurersReferenceToItsOwnMethod() {
    application.start(List.of(Configurer.class), ALL_SCHEDULED);

    application.assertRunsOnlyWhileActive("polls");
  }

  record EveryKind(Diary diary) implements SchedulingConfigurer {
    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addFixedDelayTask(task("delay"), OFTEN);
      tasks.scheduleFixedRateTask(new FixedRateTask(task("rate"), OFTEN, Duration.ZERO));
      tasks.addCronTask(task("cron"), "* * * * * *");
      tasks.addTriggerTask(task("trigger"), context -> Instant.now().plus(OFTEN));
      tasks.addOneTimeTask(task("once"), Duration.ZERO);
    }

    private Runnable task(String name) {
      return () -> diary.add(name + " in " + CurrentGrant.lease().group());
    }
  }

  @Test
  void thePropertyGuardsEveryKindOfRegisteredTask() {
    application.start(List.of(EveryKind.class), ALL_SCHEDULED);

    application.assertRunsOnlyWhileActive(
        "delay in reports",
        "rate in reports",
        "cron in reports",
        "trigger in reports",
        "once in reports");
  }

  /** Follows the remedy that the startup error names. */
  static class ThroughItsProxy extends Poller implements SchedulingConfigurer {
    private final ObjectProvider<ThroughItsProxy> self;

    ThroughItsProxy(Diary diary, ObjectProvider<ThroughItsProxy> self) {
      super(diary);
      this.self = self;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addFixedDelayTask(() -> self.getObject().poll(), OFTEN);
    }
  }

  @Test
  void aBeanCanScheduleItsOwnProxy() {
    application.start(List.of(ThroughItsProxy.class));

    application.assertRunsOnlyWhileActive("polls");
  }

  static class SchedulesItself extends Poller {
    SchedulesItself(Diary diary, TaskScheduler scheduler) {
      super(diary);
      var _ = scheduler.scheduleWithFixedDelay(this::poll, OFTEN);
    }
  }

  static class SchedulesWhenActive extends Poller {
    private final TaskScheduler scheduler;

    SchedulesWhenActive(Diary diary, TaskScheduler scheduler) {
      super(diary);
      this.scheduler = scheduler;
    }

    @OnActive
    void open() {
      var _ = scheduler.scheduleWithFixedDelay(() -> poll(), OFTEN);
    }
  }

  static class CallsThroughHelper extends Poller {
    private long count;

    CallsThroughHelper(Diary diary) {
      super(diary);
    }

    @Scheduled(fixedDelay = 5)
    void tick() {
      step(count > 1);
    }

    private void step(boolean late) {
      store(count++, late ? "late" : "early " + count, new double[] {1, 2}[late ? 0 : 1] * count);
    }
  }

  static class CallsFromInnerClass extends Poller {
    CallsFromInnerClass(Diary diary) {
      super(diary);
    }

    TimerTask task() {
      return new TimerTask() {
        @Override
        public void run() {
          poll();
        }
      };
    }
  }

  @Lazy
  static class LazyCaller extends Poller {
    LazyCaller(Diary diary) {
      super(diary);
    }

    void pollNow() {
      poll();
    }
  }

  static Stream<Arguments> unguardedCalls() {
    return Stream.of(
        Arguments.of(Configurer.class, "configureTasks"),
        Arguments.of(SchedulesItself.class, "the constructor"),
        Arguments.of(SchedulesWhenActive.class, "open"),
        Arguments.of(CallsThroughHelper.class, "tick"),
        Arguments.of(CallsFromInnerClass.class, "task"),
        Arguments.of(LazyCaller.class, "pollNow"));
  }

  @ParameterizedTest
  @MethodSource("unguardedCalls")
  void aCallThatPassesTheProxyFailsStartup(Class<?> bean, String caller) {
    assertThatThrownBy(() -> application.start(List.of(bean)))
        .hasStackTraceContaining(caller + " calls it from within the same bean")
        .hasStackTraceContaining("ObjectProvider");
  }

  static class SafeCaller extends Poller {
    private final Agent agent;

    SafeCaller(Diary diary, Agent agent) {
      super(diary);
      this.agent = agent;
    }

    @Override
    public void poll() {
      super.poll();
    }

    @Scheduled(fixedDelay = 5)
    @OnlyWhileActive
    void tick() {
      step();
      List.of("a", "b").forEach(each -> store(1, each, 2));
    }

    private void step() {
      poll();
    }

    @OnActive
    void open() {
      store(1, "open", 2);
    }

    @EventListener
    void on(BecameActive event) {
      store(1, "event", 2);
    }

    void onRequest() {
      agent.group().runIfActive(lease -> poll());
    }

    void delegate(SafeCaller other) {
      other.store(1, toString(), 2);
    }
  }

  @Test
  void callsFromCodeThatIsAlreadyGuardedAreAccepted() {
    application.start(List.of(SafeCaller.class));

    application.assertRunsOnlyWhileActive("polls");
  }

  @Test
  void schedulersSkipACallAndKeepTheirTask() {
    ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    try {
      Poller poller = application.start(List.of(Poller.class)).getBean(Poller.class);
      var _ = executor.scheduleWithFixedDelay(poller::poll, 0, 5, TimeUnit.MILLISECONDS);

      application.assertRunsOnlyWhileActive("polls");
    } finally {
      executor.shutdownNow();
    }
  }

  @Test
  void aCallerThatIsNoSchedulerLearnsThatItsCallDidNotRun() {
    ConfigurableApplicationContext context = application.start(List.of(Poller.class));
    Poller poller = context.getBean(Poller.class);
    TaskScheduler scheduler = context.getBean(TaskScheduler.class);
    ExecutorSubscribableChannel channel = new ExecutorSubscribableChannel();
    channel.subscribe(message -> poller.poll());
    Runnable pollsABroker =
        () -> {
          poller.poll();
          try {
            channel.send(new GenericMessage<>("order"));
            application.diary.add("acknowledges");
          } catch (MessageDeliveryException e) {
            application.diary.add("rejects: " + (e.getCause() instanceof NotActiveException));
          }
        };

    awaitThat(scheduler.schedule(pollsABroker, Instant.now())::isDone);

    assertThat(application.diary.lines()).containsExactly("rejects: true");
    assertThatThrownBy(poller::poll).isInstanceOf(NotActiveException.class);
  }

  @EnableAsync
  static class OtherSchedules {
    private final Diary diary;
    private final Poller poller;

    OtherSchedules(Diary diary, Poller poller) {
      this.diary = diary;
      this.poller = poller;
    }

    @Scheduled(fixedDelay = 5)
    @OnlyWhileActive
    int count() {
      diary.add("counts");
      return 1;
    }

    @Async
    @Scheduled(fixedDelay = 5)
    @OnlyWhileActive
    void send() {
      diary.add("sends");
    }

    @Async
    @Scheduled(fixedDelay = 5)
    void delegate() {
      poller.poll();
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void schedulesWithAResultOrAnotherThreadAreSkippedWithoutErrors(CapturedOutput output) {
    application.start(List.of(Poller.class, OtherSchedules.class));

    application.assertRunsOnlyWhileActive("counts", "sends", "polls");
    assertThat(output).doesNotContain("NotActiveException");
  }

  static class OnceAndPrivate extends Poller {
    private final Diary diary;

    OnceAndPrivate(Diary diary) {
      super(diary);
      this.diary = diary;
    }

    @Scheduled(initialDelay = 0)
    @OnlyWhileActive
    void load() {
      diary.add("loads");
    }

    @Scheduled(fixedDelay = 5)
    @OnlyWhileActive
    @SuppressWarnings("UnusedMethod")
    private void tick() {
      diary.add("ticks in " + CurrentGrant.lease().group());
    }
  }

  record PrivateOnly(Diary diary) {
    @Scheduled(fixedDelay = 5)
    @SuppressWarnings("UnusedMethod")
    private void clean() {
      diary.add("cleans");
    }
  }

  @Test
  void aOneTimeTaskWaitsForTheRoleAndPrivateSchedulesAreGuarded() {
    var context =
        application.start(List.of(OnceAndPrivate.class, PrivateOnly.class), ALL_SCHEDULED);

    application.assertRunsOnlyWhileActive("loads", "ticks in reports", "cleans");

    ScheduledTaskHolder holder = context.getBean(ScheduledTaskHolder.class);
    awaitThat(() ->
        holder.getScheduledTasks().stream()
            .anyMatch(task -> task.toString().endsWith("load") && task.nextExecution() == null));
    assertThat(application.diary.lines()).containsOnlyOnce("loads");
  }

  static class OwnProcessor {
    @Bean
    static ScheduledAnnotationBeanPostProcessor processor() {
      return new ScheduledAnnotationBeanPostProcessor();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {EveryKind.class, PrivateOnly.class})
  void tasksThatAnotherProcessorWouldScheduleUnguardedFailStartup(Class<?> bean) {
    assertThatThrownBy(() -> application.start(List.of(OwnProcessor.class, bean), ALL_SCHEDULED))
        .hasStackTraceContaining("its own ScheduledAnnotationBeanPostProcessor");
  }
}
