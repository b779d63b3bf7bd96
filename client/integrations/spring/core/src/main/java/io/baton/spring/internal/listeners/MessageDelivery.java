package io.baton.spring.internal.listeners;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Marks the current thread as handling a message, until it is closed. */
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
   * Records that the current thread calls a guarded method of the group.
   *
   * @return whether the thread is handling a message. The call must then throw rather than be
   *     skipped, because the container would acknowledge the message
   */
  public static boolean onGuardedCall(String group) {
    MessageDelivery delivery = CURRENT.get();
    if (delivery != null) {
      delivery.lastGroup = group;
    }
    return delivery != null;
  }

  /** The group of the last guarded method that was called for the current thread's message. */
  static Optional<String> lastGuardedGroup() {
    return Optional.ofNullable(CURRENT.get()).map(delivery -> delivery.lastGroup);
  }

  @Override
  public void close() {
    CURRENT.remove();
  }
}
