package io.baton.glue;

import org.springframework.scheduling.annotation.Scheduled;

/** The baseline for the other examples: without coordination, every instance sends the report. */
class WithoutCoordination {
  private final Report report;

  WithoutCoordination(Report report) {
    this.report = report;
  }

  @Scheduled(cron = "0 * * * * *")
  public void send() {
    report.send();
  }
}
