package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.state.model.Account.Role;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls every gRPC method on the API port as each kind of caller, and compares who is admitted with
 * a recorded table. Stubs replace the services, so that an admitted call changes nothing.
 */
@Tag(Tier.SLOW)
@Timeout(600)
final class AuthorizationTableTest extends SecuredApiFixture {
  private static final Path RECORDED = Path.of("src/test/resources/authorization.txt");
  private static final Path OBSERVED = Path.of("target/authorization.txt");
  private static final Status ADMITTED = Status.ALREADY_EXISTS;
  private static final String LEGEND =
      """
      # Who may call each method: y = admitted, - = denied, ? = unauthenticated. The columns are:
      # anonymous, no account, agent of "own", viewer of "own", operator of "own", viewer, operator,
      # admin, coordinator. A method's first row is for an empty request, which names no group.
      """;

  private final List<Channel> callers = new ArrayList<>();

  AuthorizationTableTest(@TempDir Path directory) throws Exception {
    super(directory);
    grant("agent", Role.AGENT, List.of("own"), "");
    grant("own-viewer", Role.VIEWER, List.of("own"), "");
    grant("own-operator", Role.OPERATOR, List.of("own"), "");
    grant("reader", Role.VIEWER, List.of(), "");
    grant("admin", Role.ADMIN, List.of(), "");
  }

  @Test
  void everyCallerHasTheRecordedRights() throws Exception {
    List<MethodDescriptor<?, ?>> methods = methods();
    StringBuilder table = new StringBuilder(LEGEND);
    try (ApiServer server = start(new ClientLimits(100, 10_000, 10_000, 2, 2, 1), stubs(methods))) {
      server.ready(true);
      callers.add(channel(Credentials.in(directory.resolve("ca")), server));
      for (String name :
          List.of(
              "stranger",
              "agent",
              "own-viewer",
              "own-operator",
              "reader",
              "operator",
              "admin",
              "coordinator-n2")) {
        callers.add(channel(issue(name, tomorrow), server));
      }
      for (MethodDescriptor<?, ?> method : methods) {
        requests(method)
            .forEach((label, request) ->
                table.append(row(method, request)).append("  ").append(label).append('\n'));
      }
    }
    Files.writeString(OBSERVED, table);
    assertThat(OBSERVED)
        .as("if the difference is intended, copy %s to %s", OBSERVED, RECORDED)
        .hasSameTextualContentAs(RECORDED);
  }

  private static List<MethodDescriptor<?, ?>> methods() throws Exception {
    List<MethodDescriptor<?, ?>> methods = new ArrayList<>(ApiMethods.methods());
    methods.addAll(HealthGrpc.getServiceDescriptor().getMethods());
    methods.addAll(ServerReflectionGrpc.getServiceDescriptor().getMethods());
    methods.add(
        AdminServiceGrpc.getGetGroupMethod().toBuilder()
            .setFullMethodName(AdminServiceGrpc.SERVICE_NAME + "/Undeclared")
            .build());
    methods.sort(Comparator.comparing(MethodDescriptor::getFullMethodName));
    return methods;
  }

  /** Returns the requests by label. A session authorizes its groups itself, after admission. */
  private static Map<String, Message> requests(MethodDescriptor<?, ?> method) {
    Message empty = ApiMethods.prototype(method);
    Map<String, Message> requests = new LinkedHashMap<>(Map.of(method.getFullMethodName(), empty));
    for (String group : List.of("own", "other")) {
      ApiMethods.requests(empty, group)
          .forEach((field, request) -> {
            if (ApiMethods.isGroup(field) && method.getType().clientSendsOneMessage()) {
              requests.put("  " + field.replaceAll("/[^/]*\\.", ".") + "=" + group, request);
            }
          });
    }
    for (String flag : List.of("validate_only", "dry_run", "with_state_hash")) {
      FieldDescriptor field = empty.getDescriptorForType().findFieldByName(flag);
      if (field != null) {
        requests.put("  ." + flag, empty.toBuilder().setField(field, true).build());
      }
    }
    return requests;
  }

  private String row(MethodDescriptor<?, ?> method, Message request) {
    List<CompletableFuture<Status>> calls =
        callers.stream().map(caller -> call(caller, method, request)).toList();
    return calls.stream().map(call -> symbol(call.join())).collect(Collectors.joining(" "));
  }

  private static String symbol(Status status) {
    return switch (status.getCode()) {
      case PERMISSION_DENIED -> "-";
      case UNAUTHENTICATED -> "?";
      default -> status.getCode() == ADMITTED.getCode() ? "y" : status.toString();
    };
  }

  private static <Q, A> CompletableFuture<Status> call(
      Channel caller, MethodDescriptor<Q, A> method, Message request) {
    CompletableFuture<Status> result = new CompletableFuture<>();
    ClientCall<Q, A> call = caller.newCall(method, CallOptions.DEFAULT.withExecutor(Runnable::run));
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(A response) {
            result.complete(ADMITTED); // The health service cannot be replaced.
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            result.complete(status);
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(method.parseRequest(request.toByteString().newInput()));
    call.halfClose();
    return result;
  }

  private static List<BindableService> stubs(List<MethodDescriptor<?, ?>> methods) {
    Map<String, ServerServiceDefinition.Builder> services = new LinkedHashMap<>();
    for (MethodDescriptor<?, ?> method : methods) {
      addStub(
          services.computeIfAbsent(method.getServiceName(), ServerServiceDefinition::builder),
          method);
    }
    return services.values().stream().<BindableService>map(service -> service::build).toList();
  }

  private static <Q, A> void addStub(
      ServerServiceDefinition.Builder service, MethodDescriptor<Q, A> method) {
    service.addMethod(
        method,
        (call, headers) -> {
          call.request(1);
          return new ServerCall.Listener<Q>() {
            @Override
            public void onMessage(Q request) {
              call.close(ADMITTED, new Metadata());
            }
          };
        });
  }
}
