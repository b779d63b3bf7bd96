package io.baton.coordinator.service;

import io.baton.coordinator.state.Actor;
import io.baton.coordinator.state.ClusterCommand;
import io.baton.coordinator.state.Request;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds out whether the cluster runs on an older copy of its data. Core thread. */
public final class OldCopy {
  private OldCopy() {}

  /**
   * Answers whether the witness knows more than the cluster, and has it grant no more if so. At
   * once where it does not; otherwise only a round can tell, since this coordinator may just be
   * behind.
   */
  public static void check(
      Api api,
      String clusterId,
      ClusterCommand.Witness witness,
      String who,
      ReplyTo<Boolean> reply) {
    Function<View, Boolean> behind =
        view ->
            view.state().cluster().id().equals(clusterId)
                && view.state().revision() < witness.revision();
    Runnable note =
        () ->
            api.submit(
                new Request(null, new Actor(who, ""), witness),
                then(reply, noted -> reply.answer(true)));
    Runnable makeSure = () -> api.read(true, behind, ifSo(reply, note));
    if (witness.revision() == 0) {
      reply.answer(false);
    } else {
      api.read(false, behind, ifSo(reply, makeSure));
    }
  }

  private static ReplyTo<Boolean> ifSo(ReplyTo<Boolean> reply, Runnable next) {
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

  private static <T> ReplyTo<T> then(ReplyTo<Boolean> reply, Consumer<T> next) {
    return new ReplyTo<>() {
      @Override
      public void answer(T value) {
        next.accept(value);
      }

      @Override
      public void refuse(Refusal why) {
        reply.refuse(why);
      }
    };
  }
}
