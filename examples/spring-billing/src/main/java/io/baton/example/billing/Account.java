package io.baton.example.billing;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.LocalDate;

/** A customer's account. Fees lower its balance, and payments raise it. */
@Entity
public class Account {
  @Id private String id;
  private long monthlyFeeCents;
  private LocalDate nextChargeOn;
  private long balanceCents;

  protected Account() {}

  Account(String id, long monthlyFeeCents, LocalDate firstChargeOn) {
    this.id = id;
    this.monthlyFeeCents = monthlyFeeCents;
    this.nextChargeOn = firstChargeOn;
  }

  void chargeIfDue(LocalDate today) {
    if (!nextChargeOn.isAfter(today)) {
      balanceCents -= monthlyFeeCents;
      nextChargeOn = nextChargeOn.plusMonths(1);
    }
  }

  void credit(long cents) {
    balanceCents += cents;
  }

  public String getId() {
    return id;
  }

  public long getBalanceCents() {
    return balanceCents;
  }
}
