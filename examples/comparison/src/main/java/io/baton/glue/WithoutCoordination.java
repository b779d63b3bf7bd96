package io.baton.glue;

import org.springframework.scheduling.annotation.Scheduled;

/** What all of them have; every instance sends. */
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
