package io.baton.example.billing;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testkit.FakeAgent;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

/** Sets the role by hand, with a fake agent in place of the real one. */
@SpringBootTest(properties = "billing.interval=1h")
class FakeAgentTest {
  @TestConfiguration
  static class Fake {
    @Bean
    FakeAgent agent() {
      return new FakeAgent("billing", "me");
    }
  }

  @Autowired FakeAgent agent;
  @Autowired AccountRepository accounts;
  @Autowired BillingJob job;

  @Test
  void onlyTheActiveInstanceCharges() {
    accounts.save(new Account("alice", 900, LocalDate.now(ZoneOffset.UTC)));

    job.chargeDueAccounts();
    assertThat(accounts.findById("alice").orElseThrow().getBalanceCents()).isZero();

    agent.activate();
    job.chargeDueAccounts();
    assertThat(accounts.findById("alice").orElseThrow().getBalanceCents()).isEqualTo(-900);
  }
}
