package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.GrowthLimit;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.query.GroupQueries;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.Group;
import io.grpc.stub.StreamObserver;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a group create or update would currently be accepted, without changing anything.
 */
final class GroupDryRun {
  private GroupDryRun() {}

  /**
   * Completes the call with the group as it would be stored, or fails it with the rejection. Must
   * be called on the core thread.
   */
  static <R> void run(
      GrowthLimit limit,
      GroupQueries groups,
      Command command,
      String name,
      GroupSpec spec,
      Function<Group, R> response,
      StreamObserver<R> out) {
    limit
        .api()
        .read(
            true,
            view -> {
              Outcome.Rejected why = rejectionOf(view.state(), limit, command);
              return new Result(
                  why, why == null ? groups.preview(view, name, spec) : Group.getDefaultInstance());
            },
            UnaryResponse.<Result>then(
                out,
                result -> {
                  Outcome.Rejected why = result.rejection();
                  if (why == null) {
                    UnaryResponse.send(out, response.apply(result.group()));
                  } else {
                    out.onError(GrpcErrors.of(why));
                  }
                }));
  }

  /** Returns why the command would be rejected now, or null. */
  static Outcome.@Nullable Rejected rejectionOf(
      ClusterState state, GrowthLimit limit, Command command) {
    Outcome.Rejected why = StateMachine.rejectionOf(state, command);
    return why != null ? why : limit.rejectionOf(state, command);
  }

  private record Result(Outcome.@Nullable Rejected rejection, Group group) {}
}
