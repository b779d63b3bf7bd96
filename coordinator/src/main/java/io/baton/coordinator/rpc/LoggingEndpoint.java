package io.baton.coordinator.rpc;

import io.baton.coordinator.logs.LevelSwitch;
import io.baton.coordinator.logs.LogLevels;
import io.baton.coordinator.logs.LogPart;
import io.baton.coordinator.state.Limits;
import io.baton.proto.v1.GetLogLevelsRequest;
import io.baton.proto.v1.LogLevelsResponse;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.SetLogLevelsRequest;
import io.grpc.stub.StreamObserver;
import java.time.Duration;

/** Tells and sets this coordinator's log levels. It needs neither the core thread nor a leader. */
public final class LoggingEndpoint extends LoggingServiceGrpc.LoggingServiceImplBase {
  private static final Duration LONGEST = Duration.ofDays(365);

  private final String id;
  private final AccessGate gate;
  private final LevelSwitch levels;

  /** Of the coordinator with that id. */
  public LoggingEndpoint(String id, AccessGate gate, LevelSwitch levels) {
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
    Caller caller = AccessGate.caller();
    if (gate.doubts(caller)) {
      out.onError(AccessGate.notCaughtUp());
      return;
    }
    try {
      LevelSwitch.InForce now = levels.set(wanted(request), lasting(request));
      gate.allowed(caller, "set the log levels to " + now.levels().text());
      answer(now, out);
    } catch (InvalidRequest invalid) {
      out.onError(Errors.of(invalid));
    }
  }

  private static LogLevels wanted(SetLogLevelsRequest request) {
    try {
      return LogLevels.parse(Checks.text("levels", request.getLevels(), Limits.MAX_TEXT_CHARS));
    } catch (IllegalArgumentException unknown) {
      throw InvalidRequest.field("levels", String.valueOf(unknown.getMessage()));
    }
  }

  private static Duration lasting(SetLogLevelsRequest request) {
    Duration lasting = Duration.ofMillis(Checks.number("for_millis", request.getForMillis()));
    if (lasting.compareTo(LONGEST) > 0) {
      throw InvalidRequest.field("for_millis", "is more than a year");
    }
    return lasting;
  }

  private void answer(LevelSwitch.InForce now, StreamObserver<LogLevelsResponse> out) {
    out.onNext(
        LogLevelsResponse.newBuilder()
            .setCoordinatorId(id)
            .setBaton(now.levels().of(LogPart.BATON))
            .setRaft(now.levels().of(LogPart.RAFT))
            .setGrpc(now.levels().of(LogPart.GRPC))
            .setLeftMillis(now.left().toMillis())
            .build());
    out.onCompleted();
  }
}
