package io.baton.spring;

/** RabbitMQ listeners in a DirectMessageListenerContainer. */
final class RabbitDirectListenerTest extends RabbitListenerContract {
  @Override
  String type() {
    return "direct";
  }

  @Override
  boolean usesTaskExecutor() {
    return false;
  }
}
