package io.baton.spring.internal.listeners;

import org.jspecify.annotations.Nullable;

/**
 * Thrown to make a container's adapter return a message to the broker. The container is already
 * stopping when this is thrown.
 */
final class DeliveryRefusedException extends RuntimeException {
  DeliveryRefusedException(String listenerId, @Nullable Throwable cause) {
    super("listener \"" + listenerId + "\" returned its message to the broker", cause);
  }

  /**
   * Propagates a refused delivery through framework code that catches every {@code Exception} to
   * retry or recover. Baton always catches it before it reaches the container.
   */
  static final class Signal extends Error {
    Signal(Throwable cause) {
      super(cause.toString(), cause, false, false);
    }
  }
}
