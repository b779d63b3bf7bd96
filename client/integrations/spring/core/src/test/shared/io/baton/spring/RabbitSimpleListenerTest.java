package io.baton.spring;

/** RabbitMQ listeners in a SimpleMessageListenerContainer. */
final class RabbitSimpleListenerTest extends RabbitListenerContract {
  @Override
  String type() {
    return "simple";
  }
}
