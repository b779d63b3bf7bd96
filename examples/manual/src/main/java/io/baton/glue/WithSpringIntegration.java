package io.baton.glue;

import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.jdbc.lock.LockRepository;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.scheduling.annotation.Scheduled;

class WithSpringIntegration {
  private final Report report;
  private final LockRegistryLeaderInitiator leader;

  WithSpringIntegration(Report report, LockRegistryLeaderInitiator leader) {
    this.report = report;
    this.leader = leader;
  }

  @Scheduled(cron = "0 * * * * *")
  public void send() {
    if (leader.getContext().isLeader()) {
      report.send();
    }
  }

  @Bean
  static DefaultLockRepository locks(DataSource database) {
    return new DefaultLockRepository(database);
  }

  @Bean
  static LockRegistryLeaderInitiator leader(LockRepository locks) {
    return new LockRegistryLeaderInitiator(new JdbcLockRegistry(locks));
  }
}
