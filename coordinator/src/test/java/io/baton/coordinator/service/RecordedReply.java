package io.baton.coordinator.service;

import org.jspecify.annotations.Nullable;

/** Records one response or failure, and fails the test if a second one arrives. */
final class RecordedReply<T> implements ResponseHandler<T> {
  private @Nullable T answer;
  private @Nullable RequestFailure refusal;

  @Override
  public void answer(T value) {
    checkFirst(value);
    answer = value;
  }

  @Override
  public void refuse(RequestFailure why) {
    checkFirst(why);
    refusal = why;
  }

  private void checkFirst(Object second) {
    if (!open()) {
      throw new AssertionError("completed twice: " + answer + refusal + ", then " + second);
    }
  }

  /** Returns whether neither a response nor a failure has arrived yet. */
  boolean open() {
    return answer == null && refusal == null;
  }

  @Nullable T answer() {
    return answer;
  }

  @Nullable RequestFailure refusal() {
    return refusal;
  }
}
