package io.baton.example.billing;

import java.time.LocalDate;
import java.util.NoSuchElementException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Changes balances, with ordinary transactions. Baton fences those that the job or a listener
 * starts: once another instance has taken over, they fail and roll back.
 */
@Service
class Ledger {
  private final AccountRepository accounts;
  private final PaymentRepository payments;

  Ledger(AccountRepository accounts, PaymentRepository payments) {
    this.accounts = accounts;
    this.payments = payments;
  }

  @Transactional
  public void chargeIfDue(String accountId, LocalDate today) {
    lock(accountId).chargeIfDue(today);
  }

  /**
   * Books a payment, unless it is booked already. If an instance crashes after the commit and
   * before it acknowledges the message, the broker delivers the message again.
   */
  @Transactional
  public void book(Payment payment) {
    Account account = lock(payment.getAccountId());
    if (!payments.existsById(payment.getId())) {
      payments.save(payment);
      account.credit(payment.getCents());
    }
  }

  private Account lock(String accountId) {
    return accounts
        .findForUpdateById(accountId)
        .orElseThrow(() -> new NoSuchElementException("no such account: " + accountId));
  }
}
