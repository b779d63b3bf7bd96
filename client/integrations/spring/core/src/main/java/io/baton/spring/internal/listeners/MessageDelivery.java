package io.baton.spring.internal.listeners;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records in a thread-local variable that the current thread is handling a message, until this
 * object is closed. This lets an {@code @OnlyWhileActive} method detect that it was called from a
 * message listener.
 */
public final class MessageDelivery implements AutoCloseable {
  private static final ThreadLocal<MessageDelivery> CURRENT = new ThreadLocal<>();

  private @Nullable String lastGroup;

  private MessageDelivery() {}

  static MessageDelivery begin() {
    MessageDelivery delivery = new MessageDelivery();
    CURRENT.set(delivery);
    return delivery;
  }

  /**
   * Returns whether the current thread is handling a message, and if so, records {@code group} for
   * {@link #lastGuardedGroup}. This is called for each call of an {@code @OnlyWhileActive} method
   * of that group.
   *
   * <p>If the result is true and the instance is passive, the caller must throw an exception
   * instead of skipping the method. A skipped call returns normally, so the container would
   * acknowledge a message that was never processed.
   */
  public static boolean onGuardedCall(String group) {
    MessageDelivery delivery = CURRENT.get();
    if (delivery != null) {
      delivery.lastGroup = group;
    }
    return delivery != null;
  }

  /**
   * Returns the group of the last guarded method that was called for the current thread's message.
   */
  static Optional<String> lastGuardedGroup() {
    return Optional.ofNullable(CURRENT.get()).map(delivery -> delivery.lastGroup);
  }

  @Override
  public void close() {
    CURRENT.remove();
  }
}
