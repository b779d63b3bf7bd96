package io.baton.example.billing;

import io.baton.agent.job.JobRun;
import io.baton.spring.RunOnce;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Writes one report a day, on any instance. A run may be late or retried, so the day comes from its
 * due time. The transaction commits at most once per due time.
 */
@Component
class ReportJob {
  private final ReportRepository reports;

  ReportJob(ReportRepository reports) {
    this.reports = reports;
  }

  @Scheduled(cron = "0 0 6 * * *", zone = "UTC")
  @RunOnce(name = "daily-report", maxAttempts = 3, maxRunTime = "1m")
  @Transactional
  public DailyReport write(JobRun run) {
    LocalDate day = LocalDate.ofInstant(run.dueTime(), ZoneOffset.UTC);
    return reports.save(new DailyReport(day, reports.sumOfBalances()));
  }
}
