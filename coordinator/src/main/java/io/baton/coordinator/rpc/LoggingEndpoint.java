package io.baton.coordinator.rpc;

import io.baton.coordinator.logs.LogComponent;
import io.baton.coordinator.logs.LogLevelController;
import io.baton.coordinator.logs.LogLevels;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.GetLogLevelsRequest;
import io.baton.proto.v1.LogLevelsResponse;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.SetLogLevelsRequest;
import io.grpc.stub.StreamObserver;
import java.time.Duration;

/**
 * Implements the gRPC service that gets and sets this coordinator's log levels. It needs neither the core thread nor a leader.
 */
public final class LoggingEndpoint extends LoggingServiceGrpc.LoggingServiceImplBase {
  private static final Duration LONGEST = Duration.ofDays(365);

  private final String id;
  private final AuthInterceptor gate;
  private final LogLevelController levels;

  /**
   * Creates the endpoint for the coordinator with the given id.
   */
  public LoggingEndpoint(String id, AuthInterceptor gate, LogLevelController levels) {
    this.id = id;
    this.gate = gate;
    this.levels = levels;
  }

  @Override
  public void getLogLevels(GetLogLevelsRequest request, StreamObserver<LogLevelsResponse> out) {
    answer(levels.inForce(), out);
  }

  @Override
  public void setLogLevels(SetLogLevelsRequest request, StreamObserver<LogLevelsResponse> out) {
    Caller caller = AuthInterceptor.caller();
    if (gate.doubts(caller)) {
      out.onError(AuthInterceptor.notCaughtUp());
      return;
    }
    try {
      LogLevelController.InForce now = levels.set(wanted(request), lasting(request));
      gate.allowed(caller, "set the log levels to " + now.levels().text());
      answer(now, out);
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
    }
  }

  private static LogLevels wanted(SetLogLevelsRequest request) {
    try {
      return LogLevels.parse(
          FieldValidation.text("levels", request.getLevels(), StateLimits.MAX_TEXT_CHARS));
    } catch (IllegalArgumentException unknown) {
      throw InvalidRequestException.field("levels", String.valueOf(unknown.getMessage()));
    }
  }

  private static Duration lasting(SetLogLevelsRequest request) {
    Duration lasting =
        Duration.ofMillis(FieldValidation.number("for_millis", request.getForMillis()));
    if (lasting.compareTo(LONGEST) > 0) {
      throw InvalidRequestException.field("for_millis", "must not exceed one year");
    }
    return lasting;
  }

  private void answer(LogLevelController.InForce now, StreamObserver<LogLevelsResponse> out) {
    out.onNext(
        LogLevelsResponse.newBuilder()
            .setCoordinatorId(id)
            .setBaton(now.levels().of(LogComponent.BATON))
            .setRaft(now.levels().of(LogComponent.RAFT))
            .setGrpc(now.levels().of(LogComponent.GRPC))
            .setLeftMillis(now.left().toMillis())
            .build());
    out.onCompleted();
  }
}
