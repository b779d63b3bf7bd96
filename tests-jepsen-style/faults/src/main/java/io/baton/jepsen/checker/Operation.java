package io.baton.jepsen.checker;

/**
 * A client's request and its result.
 *
 * @param <A> the type that describes the request and its result
 * @param calledNanos when the request was sent
 * @param returnedNanos when the response arrived, or {@link #NEVER} if the outcome is unknown. Such
 *     an operation may have taken effect at any time after the call, or not at all.
 */
public record Operation<A>(String client, long calledNanos, long returnedNanos, A action) {
  /** A time that is later than any other. */
  public static final long NEVER = Long.MAX_VALUE;

  public Operation {
    if (returnedNanos < calledNanos) {
      throw new IllegalArgumentException(
          "operation returned at " + returnedNanos + ", before it was called at " + calledNanos);
    }
  }

  /** Returns whether the outcome is unknown. */
  public boolean isOpen() {
    return returnedNanos == NEVER;
  }

  /** Creates an operation whose outcome is known. */
  public static <A> Operation<A> of(String client, long called, long returned, A action) {
    return new Operation<>(client, called, returned, action);
  }

  /** Creates an operation whose outcome is unknown. */
  public static <A> Operation<A> open(String client, long called, A action) {
    return new Operation<>(client, called, NEVER, action);
  }
}
