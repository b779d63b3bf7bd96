package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.lifetime.LifetimeDecisions;
import io.baton.coordinator.state.lifetime.UnusedRecord;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.ForgetAbsentResponse;
import io.baton.proto.v1.ForgottenRecord;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/** Lists the records of absent names, and then forgets them unless the call is a dry run. */
record ForgetAbsentCall(
    CoordinatorApi api,
    CommandRequest request,
    boolean dryRun,
    StreamObserver<ForgetAbsentResponse> out) {

  /** Must be called on the core thread. */
  void start() {
    OperatorCommand.ForgetAbsent command = (OperatorCommand.ForgetAbsent) request.command();
    api.read(
        true,
        view -> list(view.state(), command),
        UnaryResponse.<ForgetAbsentResponse>then(out, this::finish));
  }

  private void finish(ForgetAbsentResponse listed) {
    Outcome.Rejected why =
        dryRun
            ? LocalRead.of(
                    api,
                    view ->
                        Optional.ofNullable(
                            StateMachine.rejectionOf(view.state(), request.command())),
                    Optional.<Outcome.Rejected>empty())
                .orElse(null)
            : null;
    if (why != null) {
      out.onError(GrpcErrors.of(why));
    } else if (dryRun) {
      UnaryResponse.send(out, listed);
    } else {
      api.submit(
          request,
          UnaryResponse.applied(
              out,
              applied ->
                  UnaryResponse.send(
                      out, listed.toBuilder().setRevision(applied.revision()).build())));
    }
  }

  private static ForgetAbsentResponse list(
      ClusterState state, OperatorCommand.ForgetAbsent command) {
    boolean exists = command.group().isEmpty() || state.group(command.group()) != null;
    List<UnusedRecord> records =
        exists ? new LifetimeDecisions(state).selectedBy(command) : List.of();
    return ForgetAbsentResponse.newBuilder()
        .setRevision(state.revision())
        .addAllRecords(
            records.stream()
                .limit(StateLimits.MAX_FORGOTTEN)
                .map(ForgetAbsentCall::encode)
                .toList())
        .setRemaining(Math.max(0, records.size() - StateLimits.MAX_FORGOTTEN))
        .build();
  }

  private static ForgottenRecord encode(UnusedRecord record) {
    String kind =
        record.kind() == UnusedRecord.Kind.DRAIN
            ? record.name().type().name() + "_DRAIN"
            : record.kind().name();
    return ForgottenRecord.newBuilder()
        .setKind(kind)
        .setGroup(record.name().group())
        .setName(record.name().name())
        .build();
  }
}
