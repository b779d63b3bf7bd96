package io.baton.spring.internal.listeners;

import io.baton.spring.internal.ThreadScope;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records in a thread-local variable that the current thread is handling a message, until this
 * object is closed. This lets an {@code @OnlyWhileActive} method detect that it was called from a
 * message listener.
 */
public final class MessageDelivery extends ThreadScope {

  private @Nullable String lastGroup;

  private MessageDelivery() {}

  static MessageDelivery begin() {
    return open(new MessageDelivery());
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
    MessageDelivery delivery = scopes(MessageDelivery.class).findFirst().orElse(null);
    if (delivery != null) {
      delivery.lastGroup = group;
    }
    return delivery != null;
  }

  /**
   * Returns the group of the last guarded method that was called for the current thread's message.
   */
  static Optional<String> lastGuardedGroup() {
    return scopes(MessageDelivery.class).findFirst().map(delivery -> delivery.lastGroup);
  }
}
