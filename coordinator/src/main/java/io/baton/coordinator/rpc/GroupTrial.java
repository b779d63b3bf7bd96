package io.baton.coordinator.rpc;

import io.baton.coordinator.service.Api;
import io.baton.coordinator.state.Command;
import io.baton.coordinator.state.GroupSpec;
import io.baton.coordinator.state.Outcome;
import io.baton.proto.v1.Group;
import io.grpc.stub.StreamObserver;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a create or an update would be answered now; nothing is done. */
final class GroupTrial {
  private GroupTrial() {}

  /** Core thread. Ends the call: with the group as it would be stored, or with the refusal. */
  static <R> void run(
      Api api,
      GroupQueries groups,
      Command command,
      String name,
      GroupSpec spec,
      Function<Group, R> response,
      StreamObserver<R> out) {
    api.read(
        true,
        view -> {
          Outcome.Rejected why = view.state().refusal(command);
          return new Trial(
              why, why == null ? groups.preview(view, name, spec) : Group.getDefaultInstance());
        },
        Answer.<Trial>then(
            out,
            trial -> {
              Outcome.Rejected why = trial.refusal();
              if (why == null) {
                Answer.send(out, response.apply(trial.group()));
              } else {
                out.onError(Errors.of(why));
              }
            }));
  }

  private record Trial(Outcome.@Nullable Rejected refusal, Group group) {}
}
