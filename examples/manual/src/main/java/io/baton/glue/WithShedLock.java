package io.baton.glue;

import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

@EnableSchedulerLock(defaultLockAtMostFor = "10m")
class WithShedLock {
  private final Report report;

  WithShedLock(Report report) {
    this.report = report;
  }

  @Scheduled(cron = "0 * * * * *")
  @SchedulerLock(name = "Report_send", lockAtLeastFor = "30s")
  public void send() {
    report.send();
  }

  @Bean
  static LockProvider lockProvider(DataSource database) {
    return new JdbcTemplateLockProvider(database);
  }
}
