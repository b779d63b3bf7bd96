package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import java.util.function.BooleanSupplier;

/**
 * Runs the work of a call only if the call is still authorized when its turn comes. A call is first
 * authorized on a network thread, against accounts that may be outdated: the core thread may be
 * about to bootstrap the cluster, or to apply the log of earlier terms.
 */
record AuthorizedQueue(CoreQueue core) implements CoreQueue {
  @Override
  public boolean offer(Runnable work) {
    BooleanSupplier confirmation = AuthInterceptor.confirmation();
    return core.offer(() -> {
      if (confirmation.getAsBoolean()) {
        work.run();
      }
    });
  }

  @Override
  public void execute(Runnable work) {
    core.execute(work);
  }

  @Override
  public CoreQueue lane(Lane lane) {
    return new AuthorizedQueue(core.lane(lane));
  }
}
