package io.baton.glue;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

class WithCurator {
  private final Report report;
  private final LeaderLatch latch;

  WithCurator(Report report, LeaderLatch latch) {
    this.report = report;
    this.latch = latch;
  }

  @Scheduled(cron = "0 * * * * *")
  public void send() {
    if (latch.hasLeadership()) {
      report.send();
    }
  }

  @Bean(initMethod = "start")
  static CuratorFramework curator() {
    return CuratorFrameworkFactory.newClient("n1:2181,n2:2181,n3:2181", new RetryForever(1_000));
  }

  @Bean(initMethod = "start")
  static LeaderLatch latch(CuratorFramework curator) {
    return new LeaderLatch(curator, "/reports/leader");
  }
}
