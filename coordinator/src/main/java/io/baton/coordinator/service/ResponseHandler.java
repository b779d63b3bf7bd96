package io.baton.coordinator.service;

import java.util.concurrent.CompletableFuture;

/**
 * Where an answer goes. Exactly one method is called, once, on the core thread; neither may block.
 */
public interface ResponseHandler<T> {
  /** The answer. */
  void answer(T value);

  /** Why there is none. */
  void refuse(RequestFailure why);

  /** For who waits on another thread; a refusal is a failure. */
  static <T> ResponseHandler<T> into(CompletableFuture<T> answer) {
    return new ResponseHandler<>() {
      @Override
      public void answer(T value) {
        answer.complete(value);
      }

      @Override
      public void refuse(RequestFailure why) {
        answer.completeExceptionally(new IllegalStateException(why.toString()));
      }
    };
  }
}
