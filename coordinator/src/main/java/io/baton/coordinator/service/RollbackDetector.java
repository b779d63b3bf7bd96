package io.baton.coordinator.service;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.Actor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds out whether the cluster runs on an older copy of its data. Core thread. */
public final class RollbackDetector {
  private RollbackDetector() {}

  /**
   * Answers whether the witness knows more than the cluster, and has it grant no more if so. At
   * once where it does not; otherwise only a round can tell, since this coordinator may just be
   * behind.
   */
  public static void check(
      CoordinatorApi api,
      String clusterId,
      ClusterCommand.Witness witness,
      String who,
      ResponseHandler<Boolean> reply) {
    Function<StateView, Boolean> behind =
        view ->
            view.state().cluster().id().equals(clusterId)
                && view.state().revision() < witness.revision();
    Runnable note =
        () ->
            api.submit(
                new CommandRequest(null, new Actor(who, ""), witness),
                then(reply, noted -> reply.answer(true)));
    Runnable makeSure = () -> api.read(true, behind, ifSo(reply, note));
    if (witness.revision() == 0) {
      reply.answer(false);
    } else {
      api.read(false, behind, ifSo(reply, makeSure));
    }
  }

  private static ResponseHandler<Boolean> ifSo(ResponseHandler<Boolean> reply, Runnable next) {
    return then(
        reply,
        so -> {
          if (so) {
            next.run();
          } else {
            reply.answer(false);
          }
        });
  }

  private static <T> ResponseHandler<T> then(ResponseHandler<Boolean> reply, Consumer<T> next) {
    return new ResponseHandler<>() {
      @Override
      public void answer(T value) {
        next.accept(value);
      }

      @Override
      public void refuse(RequestFailure why) {
        reply.refuse(why);
      }
    };
  }
}
