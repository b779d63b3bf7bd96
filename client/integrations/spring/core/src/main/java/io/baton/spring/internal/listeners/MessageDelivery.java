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
  private final boolean onEveryInstance;
  private @Nullable String lastGroup;

  private MessageDelivery(boolean onEveryInstance) {
    this.onEveryInstance = onEveryInstance;
  }

  static MessageDelivery begin(boolean onEveryInstance) {
    return open(new MessageDelivery(onEveryInstance));
  }

  /** Returns the delivery that the current thread is handling. */
  public static Optional<MessageDelivery> current() {
    return scopes(MessageDelivery.class).findFirst();
  }

  /** Returns whether the active instance gets its own copy of the message. */
  public boolean isOnEveryInstance() {
    return onEveryInstance;
  }

  /** Records the group of a guarded method that is called for the current thread's message. */
  public static void onGuardedCall(String group) {
    current().ifPresent(delivery -> delivery.lastGroup = group);
  }

  /**
   * Returns the group of the last guarded method that was called for the current thread's message,
   * unless the listener must run on every instance.
   */
  static Optional<String> lastGuardedGroup() {
    return current()
        .filter(delivery -> !delivery.onEveryInstance)
        .map(delivery -> delivery.lastGroup);
  }
}
