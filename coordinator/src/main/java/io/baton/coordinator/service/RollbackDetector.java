package io.baton.coordinator.service;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.Actor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Detects that the cluster is running on a rolled-back copy of its data. Must be used on the core
 * thread.
 */
public final class RollbackDetector {
  private RollbackDetector() {}

  /**
   * Checks whether a client or peer has seen a later revision than the cluster has reached. If so,
   * submits the command that stops further grants, and responds with true.
   *
   * <p>If the local state has reached the revision, the response is immediate. Otherwise a
   * linearizable read is needed, because this coordinator may only be lagging.
   */
  public static void check(
      CoordinatorApi api,
      String clusterId,
      ClusterCommand.Witness witness,
      String reporter,
      ResponseHandler<Boolean> reply) {
    Function<StateView, Boolean> behind =
        view ->
            view.state().cluster().id().equals(clusterId)
                && view.state().revision() < witness.revision();
    Runnable recordRollback =
        () ->
            api.submit(
                new CommandRequest(null, new Actor(reporter, ""), witness),
                then(reply, outcome -> reply.onResponse(true)));
    Runnable confirm = () -> api.read(true, behind, ifTrue(reply, recordRollback));
    if (witness.revision() == 0) {
      reply.onResponse(false);
    } else {
      api.read(false, behind, ifTrue(reply, confirm));
    }
  }

  private static ResponseHandler<Boolean> ifTrue(ResponseHandler<Boolean> reply, Runnable next) {
    return then(
        reply,
        result -> {
          if (result) {
            next.run();
          } else {
            reply.onResponse(false);
          }
        });
  }

  private static <T> ResponseHandler<T> then(ResponseHandler<Boolean> reply, Consumer<T> next) {
    return new ResponseHandler<>() {
      @Override
      public void onResponse(T value) {
        next.accept(value);
      }

      @Override
      public void onFailure(RequestFailure why) {
        reply.onFailure(why);
      }
    };
  }
}
