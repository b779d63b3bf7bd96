package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.SessionAuthorizer;
import io.baton.coordinator.rpc.codec.CoordinatorMessageCodec;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.LeaderHint;
import io.baton.proto.v1.ReportCrashRequest;
import io.baton.proto.v1.ReportCrashResponse;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchLeaderRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/**
 * Implements the gRPC session service for agents. Its methods may run on any thread, and hand their
 * work to the core thread.
 */
final class SessionEndpoint extends SessionServiceGrpc.SessionServiceImplBase {
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final AuthInterceptor auth;
  private final GrowthLimit growth;
  private final CoordinatorMessageCodec codec;
  private final CrashReports crashReports;

  SessionEndpoint(
      CoordinatorApi api,
      CoreQueue core,
      AuthInterceptor auth,
      GrowthLimit growth,
      boolean devCluster) {
    this.growth = growth;
    this.auth = auth;
    this.api = api;
    this.core = core;
    this.crashReports = new CrashReports(api, core);
    this.codec = new CoordinatorMessageCodec(api, devCluster);
  }

  @Override
  public StreamObserver<AgentMessage> session(StreamObserver<CoordinatorMessage> out) {
    ServerCallStreamObserver<CoordinatorMessage> call =
        (ServerCallStreamObserver<CoordinatorMessage>) out;
    SessionAuthorizer authorizer = new SessionAuthorizer(api, auth, AuthInterceptor.caller());
    AgentStreamWriter outbound = new AgentStreamWriter(call, codec, authorizer::onWelcome);
    AgentStreamReader inbound =
        new AgentStreamReader(api, core, call, outbound, authorizer, growth);
    call.disableAutoRequest();
    call.setOnReadyHandler(outbound::onReady);
    call.setOnCancelHandler(inbound::end);
    call.setOnCloseHandler(inbound::end);
    call.request(1);
    return inbound;
  }

  @Override
  public void watchLeader(WatchLeaderRequest request, StreamObserver<LeaderHint> out) {
    LeaderWatchCall call =
        new LeaderWatchCall((ServerCallStreamObserver<LeaderHint>) out, core, codec);
    call.start(api);
  }

  @Override
  public void reportCrash(ReportCrashRequest request, StreamObserver<ReportCrashResponse> out) {
    crashReports.report(request, out);
  }
}
