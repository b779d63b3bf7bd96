package io.baton.example.billing;

import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/**
 * Books the payments from a RabbitMQ queue. Baton runs the listener on the active instance only.
 */
@Component
@Profile("rabbitmq")
class RabbitPaymentListener {
  private final Ledger ledger;

  RabbitPaymentListener(Ledger ledger) {
    this.ledger = ledger;
  }

  @RabbitListener(queuesToDeclare = @Queue("${billing.queue}"))
  public void onPayment(String message) {
    ledger.book(Payment.parse(message));
  }
}
