import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Asks the leader for the cluster's contents. The release's own classes print the responses, so the
 * JSON has exactly the fields that the release knows, including those with a default value.
 */
final class Report {
  /** Longer than the interval between an agent's keepalives, which carry a replica's offset. */
  private static final long QUIET_MILLIS = 2_500;

  /** A read-only call. A release that lacks the method or a field of the request does without. */
  private record Query(String service, String method, String request) {}

  private static final Query STATUS = new Query("Admin", "GetStatus", "{withStateHash: true}");
  private static final List<Query> QUERIES =
      List.of(
          STATUS,
          new Query("Admin", "ListGroups", "{}"),
          new Query("Admin", "ListMembers", "{}"),
          new Query("Admin", "ListLeases", "{}"),
          new Query("Admin", "ListLocks", "{}"),
          new Query("Admin", "ListJobs", "{withRuns: true}"),
          new Query("Admin", "ListEvents", "{limit: 1000}"),
          new Query("Access", "GetAccess", "{}"));

  private final List<Channel> coordinators = new ArrayList<>();

  Report(String[] endpoints) {
    for (String endpoint : endpoints) {
      coordinators.add(ManagedChannelBuilder.forTarget(endpoint).usePlaintext().build());
    }
  }

  /** Waits until the revision stops changing. Returns each request and response, by method. */
  String whenQuiet() throws Exception {
    while (true) {
      JsonElement before = revision();
      Thread.sleep(QUIET_MILLIS);
      JsonObject report = new JsonObject();
      for (Query query : QUERIES) {
        MethodDescriptor<Message, Message> method = find(query);
        if (method != null) {
          report.add(method.getFullMethodName(), call(method, query));
        }
      }
      if (revision().equals(before)) {
        return new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(report);
      }
    }
  }

  private JsonElement revision() throws Exception {
    return call(find(STATUS), STATUS).getAsJsonObject("response").get("revision");
  }

  /** Returns the method, or null if the release lacks it. */
  @SuppressWarnings("unchecked") // Every method of the API takes and returns a message.
  private static MethodDescriptor<Message, Message> find(Query query) throws Exception {
    try {
      return (MethodDescriptor<Message, Message>)
          Class.forName("io.baton.proto.v1." + query.service() + "ServiceGrpc")
              .getMethod("get" + query.method() + "Method")
              .invoke(null);
    } catch (ClassNotFoundException | NoSuchMethodException e) {
      return null;
    }
  }

  private JsonObject call(MethodDescriptor<Message, Message> method, Query query) throws Exception {
    Message.Builder request =
        ((PrototypeMarshaller<Message>) method.getRequestMarshaller())
            .getMessagePrototype()
            .toBuilder();
    JsonFormat.parser().ignoringUnknownFields().merge(query.request(), request);
    Message response = askLeader(method, request.build());
    JsonFormat.Printer printer = JsonFormat.printer();
    JsonObject call = new JsonObject();
    call.add("request", JsonParser.parseString(printer.print(request)));
    call.add(
        "response",
        JsonParser.parseString(printer.alwaysPrintFieldsWithNoPresence().print(response)));
    return call;
  }

  private Message askLeader(MethodDescriptor<Message, Message> method, Message request)
      throws InterruptedException {
    for (int attempt = 0; ; attempt++) {
      try {
        return ClientCalls.blockingUnaryCall(
            coordinators.get(attempt % coordinators.size()),
            method,
            CallOptions.DEFAULT.withDeadlineAfter(5, TimeUnit.SECONDS),
            request);
      } catch (StatusRuntimeException e) {
        if (attempt == 1_000) {
          throw e;
        }
        Thread.sleep(20);
      }
    }
  }
}
