package io.baton.cli;

import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.DiskExamination;
import io.baton.proto.v1.DoctorServiceGrpc;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.ExamineRequest;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ListCoordinatorsResponse;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.ReadClocksRequest;
import io.baton.proto.v1.ReadClocksResponse;
import io.baton.tls.Credentials;
import io.baton.tls.TlsOrPlain;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/** A fake single-coordinator cluster that serves the calls that {@code baton doctor} makes. */
final class SingleCoordinator implements AutoCloseable {
  private final Server server;

  /** Whether this coordinator is the leader. */
  volatile boolean isLeader = true;

  volatile long aheadMillis;

  /** The jobs with problems. Each has a group of its own. */
  volatile List<JobRecord> jobs = List.of();

  volatile List<Group> groups = List.of();
  volatile List<Member> members = List.of();

  /** Creates a coordinator with a fast disk. */
  SingleCoordinator(Credentials credentials) throws IOException {
    this(credentials, DiskExamination.newBuilder().addFsyncMicros(1_000).build());
  }

  SingleCoordinator(Credentials credentials, DiskExamination disk) throws IOException {
    NettyServerBuilder builder =
        TlsOrPlain.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), credentials)
            .addService(new Admin())
            .addService(new Doctor(disk));
    server = builder.build().start();
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  private Coordinator self() {
    return Samples.coordinator("n1", address(), "LEADER", 0).toBuilder().clearHttpAddress().build();
  }

  private static <T> void send(StreamObserver<T> out, T response) {
    out.onNext(response);
    out.onCompleted();
  }

  private final class Admin extends AdminServiceGrpc.AdminServiceImplBase {
    @Override
    public void hello(HelloRequest request, StreamObserver<HelloResponse> out) {
      send(
          out,
          HelloResponse.newBuilder()
              .setCoordinatorId("n1")
              .setClusterId("c-1")
              .setVersion("0.0.7")
              .build());
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> out) {
      if (!isLeader && !request.getLocal()) {
        out.onError(
            FakeCoordinator.refusal(
                Status.Code.UNAVAILABLE,
                ErrorDetail.newBuilder().setCode(ErrorCode.ERROR_CODE_NOT_LEADER).build()));
        return;
      }
      send(
          out,
          GetStatusResponse.newBuilder()
              .setClusterName("prod")
              .addAllGroups(
                  jobs.stream()
                      .map(job ->
                          Group.newBuilder().setName(job.getGroup()).setJobsOnly(true).build())
                      .toList())
              .setClusterId("c-1")
              .addAllGroups(groups)
              .addAllMembers(members)
              .setLeaderId(isLeader ? "n1" : "")
              .setAtMillis(System.currentTimeMillis() + aheadMillis)
              .addCoordinators(self())
              .build());
    }

    @Override
    public void listJobs(ListJobsRequest request, StreamObserver<ListJobsResponse> out) {
      send(out, ListJobsResponse.newBuilder().addAllJobs(jobs).build());
    }

    @Override
    public void listCoordinators(
        ListCoordinatorsRequest request, StreamObserver<ListCoordinatorsResponse> out) {
      send(
          out,
          ListCoordinatorsResponse.newBuilder()
              .addCoordinators(self())
              .addCoordinators(Samples.coordinator("n2", "", "UNREACHABLE", 9_000))
              .build());
    }
  }

  private final class Doctor extends DoctorServiceGrpc.DoctorServiceImplBase {
    private final DiskExamination disk;

    Doctor(DiskExamination disk) {
      this.disk = disk;
    }

    @Override
    public void readClocks(ReadClocksRequest request, StreamObserver<ReadClocksResponse> out) {
      send(
          out,
          ReadClocksResponse.newBuilder()
              .setWallMillis(System.currentTimeMillis() + aheadMillis)
              .setMonotonicNanos(System.nanoTime())
              .build());
    }

    @Override
    public void examine(ExamineRequest request, StreamObserver<ExamineResponse> out) {
      send(
          out,
          ExamineResponse.newBuilder()
              .setCoordinatorId("n1")
              .setVersion("0.0.7")
              .setDisk(disk)
              .build());
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
