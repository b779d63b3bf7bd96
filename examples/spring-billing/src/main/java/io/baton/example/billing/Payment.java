package io.baton.example.billing;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A payment into an account. The sender chooses the id, so a redelivered message has the same. */
@Entity
public class Payment {
  @Id private String id;
  private String accountId;
  private long cents;

  protected Payment() {}

  Payment(String id, String accountId, long cents) {
    this.id = id;
    this.accountId = accountId;
    this.cents = cents;
  }

  /** Parses a message such as {@code payment-17,alice,500}. */
  static Payment parse(String message) {
    String[] fields = message.split(",", -1);
    if (fields.length != 3) {
      throw new IllegalArgumentException("expected ID,ACCOUNT,CENTS but got: " + message);
    }
    return new Payment(fields[0], fields[1], Long.parseLong(fields[2]));
  }

  public String getId() {
    return id;
  }

  public String getAccountId() {
    return accountId;
  }

  public long getCents() {
    return cents;
  }
}
