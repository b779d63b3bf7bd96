package io.baton.example.billing;

import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/** Books the payments from a Kafka topic. Baton runs the listener on the active instance only. */
@Component
@Profile("kafka")
class KafkaPaymentListener {
  private final Ledger ledger;

  KafkaPaymentListener(Ledger ledger) {
    this.ledger = ledger;
  }

  @KafkaListener(topics = "${billing.queue}")
  public void onPayment(String message) {
    ledger.book(Payment.parse(message));
  }
}
