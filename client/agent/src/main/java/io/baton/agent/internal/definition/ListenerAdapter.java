package io.baton.agent.internal.definition;

import io.baton.agent.AsyncRoleListener;
import io.baton.agent.AsyncShardListener;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Adapts each listener type to {@link AsyncShardListener}, which takes several leases and returns a
 * stage.
 */
public final class ListenerAdapter {
  private static final CompletionStage<?> DONE = CompletableFuture.completedStage(null);

  /** A listener that does nothing. */
  public static final AsyncShardListener NO_OP =
      new AsyncShardListener() {
        @Override
        public CompletionStage<?> onAssigned(List<Lease> leases) {
          return DONE;
        }

        @Override
        public CompletionStage<?> onRevoked(List<Lease> leases, Cause cause) {
          return DONE;
        }
      };

  private ListenerAdapter() {}

  /** Adapts a non-blocking listener. The result must be called with a single lease at a time. */
  public static AsyncShardListener of(AsyncRoleListener listener) {
    return new AsyncShardListener() {
      @Override
      public CompletionStage<?> onAssigned(List<Lease> leases) throws Exception {
        return listener.onActive(leases.get(0));
      }

      @Override
      public CompletionStage<?> onRevoked(List<Lease> leases, Cause cause) throws Exception {
        return listener.onPassive(leases.get(0), cause);
      }
    };
  }

  /** Adapts a blocking listener. The result must be called with a single lease at a time. */
  public static AsyncShardListener of(RoleListener listener) {
    return new AsyncShardListener() {
      @Override
      public CompletionStage<?> onAssigned(List<Lease> leases) throws Exception {
        listener.onActive(leases.get(0));
        return DONE;
      }

      @Override
      public CompletionStage<?> onRevoked(List<Lease> leases, Cause cause) throws Exception {
        listener.onPassive(leases.get(0), cause);
        return DONE;
      }
    };
  }

  /** Adapts a blocking shard listener. */
  public static AsyncShardListener of(ShardListener listener) {
    return new AsyncShardListener() {
      @Override
      public CompletionStage<?> onAssigned(List<Lease> leases) throws Exception {
        listener.onAssigned(leases);
        return DONE;
      }

      @Override
      public CompletionStage<?> onRevoked(List<Lease> leases, Cause cause) throws Exception {
        listener.onRevoked(leases, cause);
        return DONE;
      }
    };
  }
}
