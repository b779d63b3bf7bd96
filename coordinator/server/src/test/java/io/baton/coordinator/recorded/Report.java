package io.baton.coordinator.recorded;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.LockClaim;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The read-only calls that a release answered before its data was recorded, with its responses. */
final class Report {
  /** The only list that may grow, because a new leader adds to the history. */
  private static final String HISTORY = "ListEvents.events";

  private final JsonObject calls;

  private Report(JsonObject calls) {
    this.calls = calls;
  }

  static Report parse(byte[] json) {
    return new Report(JsonParser.parseString(new String(json, UTF_8)).getAsJsonObject());
  }

  GetStatusResponse status() throws IOException {
    return response(AdminServiceGrpc.getGetStatusMethod());
  }

  List<Event> events() throws IOException {
    return response(AdminServiceGrpc.getListEventsMethod()).getEventsList();
  }

  List<LockClaim> locks() throws IOException {
    return response(AdminServiceGrpc.getListLocksMethod()).getClaimsList();
  }

  private <A> A response(MethodDescriptor<?, A> method) throws IOException {
    JsonObject call = calls.getAsJsonObject(method.getFullMethodName());
    return parse(call.get("response"), method.getResponseMarshaller());
  }

  /**
   * Repeats the calls, and returns each recorded value that the cluster has lost or changed. Fields
   * that the release did not know are not compared.
   *
   * @param compared selects the fields, by paths such as {@code ListGroups.groups.spec.mode}. The
   *     fields within one that it rejects are not compared either
   */
  List<String> differences(InProcessCluster cluster, Predicate<String> compared)
      throws IOException {
    Comparison comparison = new Comparison(compared, new ArrayList<>());
    for (String name : calls.keySet()) {
      MethodDescriptor<?, ?> method = method(name);
      JsonObject call = calls.getAsJsonObject(name);
      String path = Objects.requireNonNull(method.getBareMethodName());
      comparison.compare(path, call.get("response"), repeat(cluster, method, call.get("request")));
    }
    return comparison.differences();
  }

  private static MethodDescriptor<?, ?> method(String name) {
    return Stream.of(
            AdminServiceGrpc.getServiceDescriptor(), AccessServiceGrpc.getServiceDescriptor())
        .flatMap(service -> service.getMethods().stream())
        .filter(method -> method.getFullMethodName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static <Q> JsonElement repeat(
      InProcessCluster cluster, MethodDescriptor<Q, ?> method, JsonElement request)
      throws IOException {
    Message response =
        (Message) cluster.askLeader(method, parse(request, method.getRequestMarshaller()));
    return JsonParser.parseString(
        JsonFormat.printer().alwaysPrintFieldsWithNoPresence().print(response));
  }

  private static <T> T parse(JsonElement json, MethodDescriptor.Marshaller<T> marshaller)
      throws IOException {
    PrototypeMarshaller<T> type = (PrototypeMarshaller<T>) marshaller;
    Message.Builder builder =
        ((Message) Objects.requireNonNull(type.getMessagePrototype())).toBuilder();
    JsonFormat.parser().merge(json.toString(), builder);
    return type.getMessageClass().cast(builder.build());
  }

  private record Comparison(Predicate<String> compared, List<String> differences) {
    void compare(String path, JsonElement recorded, @Nullable JsonElement actual) {
      if (!compared.test(path)) {
        return;
      }
      if (recorded instanceof JsonObject fields && actual instanceof JsonObject others) {
        fields
            .asMap()
            .forEach((name, value) -> compare(path + "." + name, value, others.get(name)));
      } else if (recorded instanceof JsonArray list
          && actual instanceof JsonArray others
          && (path.equals(HISTORY) ? others.size() >= list.size() : others.size() == list.size())) {
        for (int i = 0; i < list.size(); i++) {
          compare(path, list.get(i), others.get(i));
        }
      } else if (!recorded.equals(actual)) {
        differences.add(path + " was " + recorded + ", but is " + actual);
      }
    }
  }
}
