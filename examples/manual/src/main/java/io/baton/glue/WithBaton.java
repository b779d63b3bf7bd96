package io.baton.glue;

import io.baton.spring.OnlyWhileActive;
import org.springframework.scheduling.annotation.Scheduled;

class WithBaton {
  private final Report report;

  WithBaton(Report report) {
    this.report = report;
  }

  @Scheduled(cron = "0 * * * * *")
  @OnlyWhileActive
  public void send() {
    report.send();
  }
}
