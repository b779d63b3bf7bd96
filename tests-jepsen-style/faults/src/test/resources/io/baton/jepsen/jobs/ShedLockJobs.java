package trial;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.stereotype.Component;

/**
 * Runs jobs with Spring's cron trigger and ShedLock's JDBC provider, on the database's clock. It
 * calls the executor behind {@code @SchedulerLock}, because an annotated method cannot know its due
 * time.
 */
@Component
public class ShedLockJobs {
  private final DataSource database = JobsApplication.newPool();
  private final JobWork work = new JobWork(database);
  private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
  private final LockingTaskExecutor executor =
      new DefaultLockingTaskExecutor(
          new JdbcTemplateLockProvider(
              JdbcTemplateLockProvider.Configuration.builder()
                  .withJdbcTemplate(new JdbcTemplate(database))
                  .usingDbTime()
                  .build()));

  ShedLockJobs() {
    scheduler.setPoolSize(24);
    scheduler.setDaemon(true);
    scheduler.initialize();
  }

  void add(String job, String cron, int lockAtLeastSeconds, int lockAtMostSeconds) {
    Duration lockAtMost = Duration.ofSeconds(lockAtMostSeconds);
    Duration lockAtLeast = Duration.ofSeconds(lockAtLeastSeconds);
    CronTrigger trigger = new CronTrigger(cron);
    AtomicReference<Instant> dueTime = new AtomicReference<>();
    Runnable task = () -> work.run(job, dueTime.get());
    scheduler.schedule(
        () ->
            executor.executeWithLock(
                task, new LockConfiguration(Instant.now(), job, lockAtMost, lockAtLeast)),
        context -> dueTime.updateAndGet(previous -> trigger.nextExecution(context)));
  }
}
