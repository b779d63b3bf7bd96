package io.baton.example.billing;

import io.baton.spring.OnlyWhileActive;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Charges the monthly fees, on the active instance only. The database records what is due, and each
 * account is a transaction of its own, so after a crash the next active instance does the rest.
 */
@Component
class BillingJob {
  private final AccountRepository accounts;
  private final Ledger ledger;

  BillingJob(AccountRepository accounts, Ledger ledger) {
    this.accounts = accounts;
    this.ledger = ledger;
  }

  @Scheduled(fixedDelayString = "${billing.interval}")
  @OnlyWhileActive
  public void chargeDueAccounts() {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    for (String accountId : accounts.findDueIds(today)) {
      ledger.chargeIfDue(accountId, today);
    }
  }
}
