package io.baton.example.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.testkit.TestCluster;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

/** Runs against a coordinator inside the test's JVM. The starter finds it and creates the group. */
@SpringBootTest(properties = {"baton.member=me", "billing.interval=100ms"})
class SwitchoverTest {
  @TestConfiguration
  static class Cluster {
    @Bean
    TestCluster cluster() {
      return TestCluster.start();
    }
  }

  @Autowired TestCluster cluster;
  @Autowired AccountRepository accounts;
  @Autowired BillingJob job;

  @Test
  void theJobFollowsTheLease() {
    cluster.awaitActive("billing", "me");
    try (Agent other = cluster.agent("billing", "other").start()) {
      other.group().ready();
      cluster.awaitReady("billing", "other");

      cluster.switchover("billing", "other");
      cluster.awaitActive("billing", "other");
      accounts.save(new Account("alice", 900, LocalDate.now(ZoneOffset.UTC)));
      job.chargeDueAccounts();
      assertThat(balanceOfAlice()).isZero();

      cluster.switchover("billing", "me");
      await().until(() -> balanceOfAlice() == -900);
    }
  }

  private long balanceOfAlice() {
    return accounts.findById("alice").orElseThrow().getBalanceCents();
  }
}
