package io.baton.operator.internal;

import io.baton.operator.ClusterAdmin;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AddCoordinatorResponse;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.BootstrapRequest;
import io.baton.proto.v1.BootstrapResponse;
import io.baton.proto.v1.BootstrapServiceGrpc;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.GetLogLevelsRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ListCoordinatorsResponse;
import io.baton.proto.v1.LogLevelsResponse;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.LoggingServiceGrpc.LoggingServiceBlockingStub;
import io.baton.proto.v1.PreviewCoordinatorRemovalRequest;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import io.baton.proto.v1.RejoinCoordinatorRequest;
import io.baton.proto.v1.RejoinCoordinatorResponse;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorResponse;
import io.baton.proto.v1.SaveBackupRequest;
import io.baton.proto.v1.SaveBackupResponse;
import io.baton.proto.v1.SetLogLevelsRequest;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.baton.proto.v1.TransferLeadershipResponse;
import io.baton.tls.PrivateFile;
import io.grpc.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Implements {@link ClusterAdmin} with the calling thread's {@link ClusterClient}. */
record ClusterAdminClient(Supplier<ClusterClient> clients, UnaryOperator<Actor> withActorName)
    implements ClusterAdmin {
  @Override
  public HelloResponse hello() {
    return clients.get().hello();
  }

  @Override
  public GetStatusResponse overview(GetStatusRequest request) {
    return clients.get().read(request.getLocal(), stub -> stub.getStatus(request));
  }

  @Override
  public ListCoordinatorsResponse coordinators(ListCoordinatorsRequest request) {
    return clients.get().read(request.getLocal(), stub -> stub.listCoordinators(request));
  }

  @Override
  public AddCoordinatorResponse addCoordinator(AddCoordinatorRequest request) {
    AddCoordinatorRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().sendWithoutRetry(stub -> stub.addCoordinator(complete.build()));
  }

  @Override
  public RemoveCoordinatorResponse removeCoordinator(RemoveCoordinatorRequest request) {
    RemoveCoordinatorRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().sendWithoutRetry(stub -> stub.removeCoordinator(complete.build()));
  }

  @Override
  public DryRunResult previewRemoval(PreviewCoordinatorRemovalRequest request) {
    // Contacting the replacement may take longer than one attempt of a read.
    return clients.get().sendWithoutRetry(stub -> stub.previewCoordinatorRemoval(request));
  }

  @Override
  public RejoinCoordinatorResponse rejoinCoordinator(RejoinCoordinatorRequest request) {
    RejoinCoordinatorRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().sendWithoutRetry(stub -> stub.rejoinCoordinator(complete.build()));
  }

  @Override
  public TransferLeadershipResponse transferLeadership(TransferLeadershipRequest request) {
    TransferLeadershipRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().sendWithoutRetry(stub -> stub.transferLeadership(complete.build()));
  }

  @Override
  public RaiseLevelResponse raiseFeatureLevel(RaiseLevelRequest request) {
    // A validation is not recorded in the history, so it needs no actor.
    RaiseLevelRequest complete =
        request.getValidateOnly()
            ? request
            : request.toBuilder().setActor(withActorName.apply(request.getActor())).build();
    return clients.get().sendWithoutRetry(stub -> stub.raiseLevel(complete));
  }

  @Override
  public long saveBackup(SaveBackupRequest request, Path file, Duration transferTimeout) {
    return clients
        .get()
        .read(request.getLocal(), stub -> download(stub, request, file, transferTimeout));
  }

  private static long download(
      AdminServiceBlockingStub admin, SaveBackupRequest request, Path file, Duration timeout) {
    // Hello has the shorter request timeout, so it detects a stalled coordinator early.
    var _ = admin.hello(HelloRequest.getDefaultInstance());
    // Cancelling the context ends the call if the file cannot be written. The coordinator serves
    // only
    // a few backups at a time, so an abandoned call would block later ones.
    try (Context.CancellableContext call = Context.current().withCancellation()) {
      Context previous = call.attach();
      try {
        return write(
            BackupServiceGrpc.newBlockingStub(admin.getChannel())
                .withDeadlineAfter(timeout)
                .saveBackup(request),
            file);
      } finally {
        call.detach(previous);
      }
    }
  }

  private static long write(Iterator<SaveBackupResponse> parts, Path file) {
    AtomicLong revision = new AtomicLong();
    try {
      PrivateFile.write(
          file,
          out -> {
            while (parts.hasNext()) {
              SaveBackupResponse part = parts.next();
              revision.set(part.getRevision());
              part.getData().writeTo(out);
            }
          });
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "cannot write " + file + ": " + e);
    }
    return revision.get();
  }

  @Override
  public BootstrapResponse bootstrap(BootstrapRequest request) {
    // The order is idempotent, so it is retried like a local read.
    BootstrapResponse response =
        clients
            .get()
            .read(
                true,
                admin ->
                    BootstrapServiceGrpc.newBlockingStub(admin.getChannel())
                        .withDeadline(admin.getCallOptions().getDeadline())
                        .bootstrap(request));
    if (response.getOrdered()) {
      var _ = coordinators();
    }
    return response;
  }

  @Override
  public LogLevelsResponse logLevels(String apiAddress) {
    return callLogging(
        apiAddress, stub -> stub.getLogLevels(GetLogLevelsRequest.getDefaultInstance()));
  }

  @Override
  public LogLevelsResponse setLogLevels(String apiAddress, SetLogLevelsRequest request) {
    return callLogging(apiAddress, stub -> stub.setLogLevels(request));
  }

  /**
   * Calls one coordinator. Setting the levels is idempotent, so it is retried like a local read.
   */
  private LogLevelsResponse callLogging(
      String apiAddress, Function<LoggingServiceBlockingStub, LogLevelsResponse> call) {
    return clients
        .get()
        .forEndpoint(Endpoint.parse(apiAddress))
        .read(
            true,
            admin ->
                call.apply(
                    LoggingServiceGrpc.newBlockingStub(admin.getChannel())
                        .withDeadline(admin.getCallOptions().getDeadline())));
  }
}
