package io.baton.example.billing;

import org.springframework.context.annotation.Profile;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.stereotype.Component;

/** Books the payments from a JMS queue. Baton runs the listener on the active instance only. */
@Component
@Profile("jms")
class JmsPaymentListener {
  private final Ledger ledger;

  JmsPaymentListener(Ledger ledger) {
    this.ledger = ledger;
  }

  @JmsListener(destination = "${billing.queue}")
  public void onPayment(String message) {
    ledger.book(Payment.parse(message));
  }
}
