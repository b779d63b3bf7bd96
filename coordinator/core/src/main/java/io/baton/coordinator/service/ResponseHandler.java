package io.baton.coordinator.service;

import java.util.concurrent.CompletableFuture;

/**
 * Receives the result of a request. Exactly one method is called, once, on the core thread. Neither
 * method may block.
 */
public interface ResponseHandler<T> {
  /** Called with the response. */
  void onResponse(T value);

  /** Called if the request produced no response. */
  void onFailure(RequestFailure failure);

  /**
   * Returns a handler that completes a future, for callers that wait on another thread. A {@link
   * RequestFailure} completes the future exceptionally.
   */
  static <T> ResponseHandler<T> into(CompletableFuture<T> future) {
    return new ResponseHandler<>() {
      @Override
      public void onResponse(T value) {
        future.complete(value);
      }

      @Override
      public void onFailure(RequestFailure failure) {
        future.completeExceptionally(new IllegalStateException(failure.toString()));
      }
    };
  }

  /** Returns a handler that runs an action before it passes on the response or the failure. */
  default ResponseHandler<T> after(Runnable action) {
    ResponseHandler<T> next = this;
    return new ResponseHandler<>() {
      @Override
      public void onResponse(T value) {
        action.run();
        next.onResponse(value);
      }

      @Override
      public void onFailure(RequestFailure why) {
        action.run();
        next.onFailure(why);
      }
    };
  }
}
