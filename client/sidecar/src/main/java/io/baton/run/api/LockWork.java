package io.baton.run.api;

import com.google.gson.JsonObject;
import io.baton.agent.GroupHandle;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockLostException;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Refusal;
import java.util.Optional;

/** Grants one lock, as work of {@link HeldLock#supervise}. */
record LockWork(GroupHandle group, GrantKeeper keeper, LockRequest lock)
    implements GrantThreads.Work {
  @Override
  public void serve(GrantRequest request) throws Exception {
    try (HeldLock held = acquire(request)) {
      keeper.admit(request, held);
      var _ = held.supervise(() -> keeper.hold(request, held, new JsonObject()));
    } catch (LockLostException | LocksUnavailableException e) {
      throw ApiError.UNAVAILABLE.because(String.valueOf(e.getMessage()));
    }
  }

  private HeldLock acquire(GrantRequest request) throws InterruptedException, Refusal {
    Optional<HeldLock> held =
        group.locks().acquire(lock.waitTimeout(request.maxWait().orElse(LockRequest.FOREVER)));
    return held.orElseThrow(() ->
        ApiError.LOCK_BUSY.because(
            group.isDrained() ? "this member is drained" : "lock " + lock.name() + " is taken"));
  }
}
