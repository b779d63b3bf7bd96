package io.baton.testkit;

import io.baton.agent.AsyncShardListener;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Lets a {@link FakeAgent} call any type of listener, and wait for its result. */
record BlockingListener(AsyncShardListener listener) implements RoleListener {
  @Override
  public void onActive(Lease lease) throws Exception {
    await(listener.onAssigned(List.of(lease)));
  }

  @Override
  public void onPassive(Lease lease, Cause cause) throws Exception {
    await(listener.onRevoked(List.of(lease), cause));
  }

  @Override
  public void onPassive(Cause cause) {
    throw new UnsupportedOperationException("the fake passes the lease");
  }

  private static void await(CompletionStage<?> stage) throws Exception {
    try {
      stage.toCompletableFuture().get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }
}
