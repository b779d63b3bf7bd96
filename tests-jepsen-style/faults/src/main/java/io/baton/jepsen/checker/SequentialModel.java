package io.baton.jepsen.checker;

import java.util.Optional;

/**
 * The specification of a correct, sequential system.
 *
 * @param <S> the state type, which is compared with {@code equals}
 * @param <A> the type that describes a request and its result
 */
public interface SequentialModel<S, A> {
  /** Returns the state before the first operation. */
  S initial();

  /**
   * Returns the state after an operation, or empty if its result is impossible in the given state.
   *
   * @param open whether the result is unknown. Such an operation is valid in every state.
   */
  Optional<S> step(S state, A action, boolean open);
}
