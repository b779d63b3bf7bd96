package io.baton.coordinator.rpc;

import com.google.protobuf.ByteString;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.port.Diagnostics;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.proto.v1.DiskExamination;
import io.baton.proto.v1.DoctorServiceGrpc;
import io.baton.proto.v1.ExamineRequest;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.ReadClocksRequest;
import io.baton.proto.v1.ReadClocksResponse;
import io.baton.proto.v1.WayExamination;
import io.grpc.stub.StreamObserver;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Implements the gRPC service behind {@code baton doctor}. It must work while the cluster is
 * broken, so it needs neither the Raft log nor a leader, and waits only briefly for the core
 * thread. A request cannot name an address or a file to probe.
 */
public final class DoctorEndpoint extends DoctorServiceGrpc.DoctorServiceImplBase {
  private static final long CORE_TIMEOUT_MILLIS = 500;

  private final CoordinatorIdentity identity;
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final Diagnostics diagnostics;

  /** Creates the endpoint. No measurement runs until a request arrives. */
  public DoctorEndpoint(
      CoordinatorIdentity identity, CoordinatorApi api, CoreQueue core, Diagnostics diagnostics) {
    this.identity = identity;
    this.api = api;
    this.core = core;
    this.diagnostics = diagnostics;
  }

  @Override
  public void readClocks(ReadClocksRequest request, StreamObserver<ReadClocksResponse> out) {
    UnaryResponse.send(
        out,
        ReadClocksResponse.newBuilder()
            .setWallMillis(System.currentTimeMillis())
            .setMonotonicNanos(System.nanoTime())
            .build());
  }

  @Override
  public void examine(ExamineRequest request, StreamObserver<ExamineResponse> out) {
    var _ =
        diagnostics
            .probeDisk()
            .thenCombine(peerProbes(), this::response)
            .whenComplete((response, failure) -> {
              if (failure == null) {
                UnaryResponse.send(out, response);
              } else {
                out.onError(failure);
              }
            });
  }

  /**
   * Probes the other coordinators. The result is empty if their list cannot be read from the state
   * in time.
   */
  private CompletableFuture<List<Diagnostics.PeerProbe>> peerProbes() {
    CompletableFuture<List<CoordinatorInfo>> known = new CompletableFuture<>();
    if (!core.offer(
        () -> api.read(false, DoctorEndpoint::currentCoordinators, ResponseHandler.into(known)))) {
      return CompletableFuture.completedFuture(List.of());
    }
    return known
        .orTimeout(CORE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .thenCompose(diagnostics::probePeers)
        .exceptionally(busy -> List.of());
  }

  private static List<CoordinatorInfo> currentCoordinators(StateView view) {
    return view.state().coordinators().values().stream().filter(each -> !each.retired()).toList();
  }

  private ExamineResponse response(Diagnostics.Disk disk, List<Diagnostics.PeerProbe> peerProbes) {
    Diagnostics.Setup setup = diagnostics.setup();
    DiskExamination.Builder diskResult =
        DiskExamination.newBuilder()
            .addAllFsyncMicros(disk.fsyncMicros())
            .setFailure(disk.failure())
            .setWatermarkBytes(setup.watermarkBytes());
    disk.freeBytes().ifPresent(diskResult::setFreeBytes);
    return ExamineResponse.newBuilder()
        .setCoordinatorId(identity.coordinatorId())
        .setVersion(identity.version())
        .setDisk(diskResult)
        .addAllWays(peerProbes.stream().map(DoctorEndpoint::encode).toList())
        .setElectionMinMillis(setup.electionMinMillis())
        .setElectionMaxMillis(setup.electionMaxMillis())
        .setTlsMode(setup.tlsMode())
        .setExposed(setup.exposed())
        .setDevelopment(setup.development())
        .addAllCertificates(setup.certificates().stream().map(DoctorEndpoint::encode).toList())
        .addAllAuthorities(setup.authorities().stream().map(DoctorEndpoint::encode).toList())
        .build();
  }

  private static WayExamination encode(Diagnostics.PeerProbe probe) {
    return WayExamination.newBuilder()
        .setCoordinatorId(probe.id())
        .setApiAddress(probe.apiAddress())
        .setApiFailure(probe.apiFailure())
        .setRoundTripMicros(probe.roundTripMicros())
        .setRaftAddress(probe.raftAddress())
        .setRaftFailure(probe.raftFailure())
        .build();
  }

  private static ByteString encode(X509Certificate certificate) {
    try {
      return ByteString.copyFrom(certificate.getEncoded());
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(
          "cannot encode a certificate that was parsed from its encoded form", e);
    }
  }
}
