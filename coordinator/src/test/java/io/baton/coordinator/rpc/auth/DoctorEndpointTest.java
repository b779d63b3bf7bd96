package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.CoordinatorIdentity;
import io.baton.coordinator.rpc.DoctorEndpoint;
import io.baton.coordinator.rpc.FakeApi;
import io.baton.coordinator.rpc.UnboundedCore;
import io.baton.coordinator.service.Diagnostics;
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
  private final FakeApi api = new FakeApi().founded();

  /** Returns fixed results, with one probe result for each coordinator that it is given. */
  private static final class Echo implements Diagnostics {
    @Override
    public CompletableFuture<Disk> disk() {
      return CompletableFuture.completedFuture(new Disk(List.of(700L), "", OptionalLong.of(9)));
    }

    @Override
    public CompletableFuture<List<Way>> ways(List<CoordinatorInfo> coordinators) {
      return CompletableFuture.completedFuture(
          coordinators.stream()
              .map(each -> new Way(each.id(), each.apiAddress(), "", 1, each.raftAddress(), "shut"))
              .toList());
    }

    @Override
    public Setup setup() {
      return new Setup(300, 600, 256, "", false, List.of(), List.of());
    }
  }

  private ExamineResponse examine(Executor core) throws Exception {
    CompletableFuture<ExamineResponse> answer = new CompletableFuture<>();
    new DoctorEndpoint(
            new CoordinatorIdentity("prod", "n1", "1.2", 3_500),
            api,
            new UnboundedCore(core),
            new Echo())
        .examine(
            ExamineRequest.getDefaultInstance(),
            new StreamObserver<>() {
              @Override
              public void onNext(ExamineResponse response) {
                answer.complete(response);
              }

              @Override
              public void onError(Throwable failure) {
                answer.completeExceptionally(failure);
              }

              @Override
              public void onCompleted() {}
            });
    return answer.get(1, TimeUnit.MINUTES);
  }

  private void apply(Command command) {
    assertThat(api.apply(CommandRequest.of(command))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void theWaysLeadToThoseThatAreInTheClusterNow() throws Exception {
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
  void theDiskIsToldOfThoughTheCoreThreadHangs() throws Exception {
    ExamineResponse told = examine(never -> {});

    assertThat(told.getDisk().getFsyncMicrosList()).containsExactly(700L);
    assertThat(told.getVersion()).isEqualTo("1.2");
  }

  @Test
  void everyCallIsAViewersAndNoAgents() {
    for (Account.Role role : List.of(Account.Role.ADMIN, Account.Role.VIEWER, Account.Role.AGENT)) {
      List<String> groups = role == Account.Role.AGENT ? List.of("web") : List.of();
      apply(new AccessCommand.GrantAccess(new Account(role.word(), role, groups, "", "")));
    }
    apply(new AccessCommand.EnforceAccess(true));

    assertThat(DoctorServiceGrpc.getServiceDescriptor().getMethods())
        .extracting(MethodDescriptor::getFullMethodName)
        .isNotEmpty()
        .allMatch(method -> may("viewer", method))
        .noneMatch(method -> may("agent", method));
  }

  private boolean may(String name, String method) {
    Caller caller = new Caller(name, "", false, "");
    return Permissions.refusal(api.state.access(), true, caller, method, "").isEmpty();
  }
}
