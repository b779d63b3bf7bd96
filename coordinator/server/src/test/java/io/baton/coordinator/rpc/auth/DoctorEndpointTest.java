package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.CoordinatorIdentity;
import io.baton.coordinator.rpc.DoctorEndpoint;
import io.baton.coordinator.rpc.FakeApi;
import io.baton.coordinator.rpc.UnboundedCore;
import io.baton.coordinator.service.port.Diagnostics;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.proto.v1.DoctorServiceGrpc;
import io.baton.proto.v1.ExamineRequest;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.WayExamination;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class DoctorEndpointTest {
  private final FakeApi api = new FakeApi().bootstrapped();

  /** Returns fixed results, with one probe result for each coordinator that it is given. */
  private static final class FakeDiagnostics implements Diagnostics {
    @Override
    public CompletableFuture<Disk> probeDisk() {
      return CompletableFuture.completedFuture(new Disk(List.of(700L), "", OptionalLong.of(9)));
    }

    @Override
    public CompletableFuture<List<PeerProbe>> probePeers(List<CoordinatorInfo> coordinators) {
      return CompletableFuture.completedFuture(
          coordinators.stream()
              .map(each ->
                  new PeerProbe(each.id(), each.apiAddress(), "", 1, each.raftAddress(), "shut"))
              .toList());
    }

    @Override
    public Setup setup() {
      return new Setup(300, 600, 256, "", false, false, List.of(), List.of());
    }
  }

  private ExamineResponse examine(Executor core) throws Exception {
    CompletableFuture<ExamineResponse> result = new CompletableFuture<>();
    new DoctorEndpoint(
            new CoordinatorIdentity("prod", "n1", "1.2", 3_500),
            api,
            new UnboundedCore(core),
            new FakeDiagnostics())
        .examine(
            ExamineRequest.getDefaultInstance(),
            new StreamObserver<>() {
              @Override
              public void onNext(ExamineResponse response) {
                result.complete(response);
              }

              @Override
              public void onError(Throwable failure) {
                result.completeExceptionally(failure);
              }

              @Override
              public void onCompleted() {}
            });
    return result.get(1, TimeUnit.MINUTES);
  }

  private void apply(Command command) {
    assertThat(api.apply(CommandRequest.of(command))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void probesOnlyCurrentCoordinators() throws Exception {
    for (String id : List.of("n2", "n3", "n4")) {
      apply(
          new ClusterCommand.RegisterCoordinator(
              new CoordinatorInfo(id, "d-" + id, id + ":1", id + ":2", "", false)));
    }
    apply(new ClusterCommand.RetireCoordinator("n3"));

    assertThat(examine(Runnable::run).getWaysList())
        .extracting(WayExamination::getRaftAddress)
        .containsExactly("n2:2", "n4:2");
  }

  @Test
  void reportsTheDiskEvenIfTheCoreThreadHangs() throws Exception {
    ExamineResponse examined = examine(never -> {});

    assertThat(examined.getDisk().getFsyncMicrosList()).containsExactly(700L);
    assertThat(examined.getVersion()).isEqualTo("1.2");
  }

  @Test
  void viewersMayCallEveryMethodAndAgentsNone() {
    for (Account.Role role : List.of(Account.Role.ADMIN, Account.Role.VIEWER, Account.Role.AGENT)) {
      List<String> groups = role == Account.Role.AGENT ? List.of("web") : List.of();
      apply(new AccessCommand.GrantAccess(new Account(role.label(), role, groups, "", "")));
    }
    apply(new AccessCommand.EnforceAccess(true));

    assertThat(DoctorServiceGrpc.getServiceDescriptor().getMethods())
        .extracting(MethodDescriptor::getFullMethodName)
        .isNotEmpty()
        .allMatch(method -> isAllowed("viewer", method))
        .noneMatch(method -> isAllowed("agent", method));
  }

  private boolean isAllowed(String name, String method) {
    Caller caller = new Caller(name, "", false, "");
    return Permissions.checkCall(api.state.access(), true, caller, method, "").isEmpty();
  }
}
