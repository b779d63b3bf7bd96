package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.shedlock.BatonLockProvider;
import io.baton.testing.Tier;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

@Tag(Tier.SLOW)
final class SchedulerLockSkipsTest {
  @EnableSchedulerLock(defaultLockAtMostFor = "1d")
  static class Jobs {
    private volatile Runnable body = () -> {};

    @Bean
    static LockProvider lockProvider(Locks locks) {
      return new BatonLockProvider(locks);
    }

    public void setBody(Runnable next) {
      body = next;
    }

    @Scheduled(cron = Scheduled.CRON_DISABLED)
    @SchedulerLock(name = "report")
    public void scheduled() {
      body.run();
    }

    @SchedulerLock(name = "report")
    public void manual() {}
  }

  @Test
  void aScheduledCallWithoutItsLockIsCountedAndDoesNotThrow() {
    try (Instances instances = new Instances()) {
      ApplicationContext a = instances.start("a", beans -> beans.registerBean(Jobs.class));
      instances.cluster.awaitActive(GROUP, "a");
      Jobs jobs = a.getBean(Jobs.class);
      Locks locks = a.getBean(Locks.class);
      jobs.scheduled();
      jobs.setBody(() -> {
        a.getBean(Agent.class).closeAsync(Duration.ofDays(1)).getNow(null);
        locks.tryLock("other");
      });

      assertThatThrownBy(jobs::scheduled).isInstanceOf(LocksUnavailableException.class);
      jobs.scheduled();
      assertThatThrownBy(jobs::manual).isInstanceOf(LocksUnavailableException.class);

      assertThat(
              a.getBean(MeterRegistry.class)
                  .get("baton.calls.skipped")
                  .tag("method", "Jobs.scheduled")
                  .functionCounter()
                  .count())
          .isEqualTo(1);
    }
  }
}
