package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.rpc.GrowthLimit;
import io.baton.coordinator.rpc.auth.AccessRule;
import io.baton.coordinator.rpc.load.QueryQueue;
import io.baton.coordinator.rpc.query.ClusterQueries;
import io.baton.coordinator.rpc.query.MoveQueries;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.model.Entity;
import io.baton.proto.v1.AdminServiceGrpc;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assembles the gRPC admin service from its calls. Binding fails if a method is not declared. */
public final class AdminEndpoint implements BindableService {
  private static final List<AdminCall<?, ?>> CALLS =
      Stream.of(
              ClusterCalls.ALL,
              GroupCalls.ALL,
              MemberCalls.ALL,
              HandoverCalls.ALL,
              JobCalls.ALL,
              LockCalls.ALL,
              ReplicaCalls.ALL)
          .flatMap(List::stream)
          .toList();

  private final AdminBackend backend;

  public AdminEndpoint(
      QueryQueue api,
      CoreQueue core,
      VoterChanges voterChanges,
      ClusterQueries cluster,
      GrowthLimit limit,
      Function<Stream<Entity>, String> stateHash) {
    backend =
        new AdminBackend(
            api,
            core,
            cluster,
            limit,
            new CoordinatorChanges(api, core, voterChanges, cluster),
            new FeatureLevelUpgrade(api, core, voterChanges),
            new DrainPreviews(api),
            new MoveQueries(),
            new StateHashes(stateHash));
  }

  /** Returns the rule of each call by its full method name. */
  public static Map<String, AccessRule<?>> accessRules() {
    return CALLS.stream()
        .collect(Collectors.toMap(call -> call.method().getFullMethodName(), AdminCall::access));
  }

  @Override
  public ServerServiceDefinition bindService() {
    ServerServiceDefinition.Builder service =
        ServerServiceDefinition.builder(AdminServiceGrpc.getServiceDescriptor());
    CALLS.forEach(call -> service.addMethod(call.bind(backend)));
    return service.build();
  }
}
