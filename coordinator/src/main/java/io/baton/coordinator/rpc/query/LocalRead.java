package io.baton.coordinator.rpc.query;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import java.util.function.Function;

/**
 * Reads applied state at once, as {@link CoordinatorApi#read} promises for what is not
 * linearizable.
 */
public final class LocalRead<T> implements ResponseHandler<T> {
  private T value;

  private LocalRead(T otherwise) {
    value = otherwise;
  }

  /** Core thread. The answer, or {@code otherwise} where the coordinator refuses. */
  public static <T> T of(CoordinatorApi api, Function<StateView, T> query, T otherwise) {
    LocalRead<T> read = new LocalRead<>(otherwise);
    api.read(false, query, read);
    return read.value;
  }

  @Override
  public void answer(T answer) {
    value = answer;
  }

  @Override
  public void refuse(RequestFailure why) {
    // The caller has said what to take then.
  }
}
