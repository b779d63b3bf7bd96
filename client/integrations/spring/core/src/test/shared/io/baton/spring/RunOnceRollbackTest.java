package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.testkit.FakeAgent;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The transaction of a {@code @RunOnce} method commits only if the method returns. */
final class RunOnceRollbackTest {
  private final FencedApplications applications = new FencedApplications();
  private final FakeAgent agent = new FakeAgent(Instances.GROUP, "a");

  static class Payments {
    private final AtomicInteger calls = new AtomicInteger();
    @Autowired DataSource database;

    @Scheduled(fixedDelayString = "1d")
    @RunOnce(maxAttempts = 3, retryDelay = "0s")
    @Transactional
    public void pay() throws IOException {
      int call = calls.incrementAndGet();
      new JdbcTemplate(database).update("INSERT INTO payment VALUES (?)", "call " + call);
      if (call <= 2) {
        throw new IOException("the bank does not respond");
      }
    }
  }

  static class Committing {
    @Scheduled(cron = "@daily")
    @RunOnce
    @Transactional(noRollbackFor = IllegalStateException.class)
    public void pay() {}
  }

  @AfterEach
  void stop() {
    applications.close();
  }

  private ConfigurableApplicationContext start(Class<?> job, boolean fenced) {
    return applications.start(
        "a",
        beans -> {
          beans.registerBean(FakeAgent.class, () -> agent);
          beans.registerBean(job);
          JdbcFencingContract.addJdbc(beans);
        },
        "baton.fence.enabled=" + fenced);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCheckedExceptionRollsBackADirectCallAndARunWhoseRetryThenRuns(boolean fenced) {
    Payments payments = start(Payments.class, fenced).getBean(Payments.class);

    assertThatThrownBy(payments::pay).isInstanceOf(IOException.class);
    agent.jobs().advanceTime(Duration.ofMinutes(1));

    assertThat(applications.payments()).containsExactly("call 3");
  }

  @Test
  void aRuleThatWouldCommitAFailedRunFailsStartup() {
    assertThatThrownBy(() -> start(Committing.class, true))
        .hasStackTraceContaining("Remove noRollbackFor");
  }
}
