package io.baton.cli.command.cluster;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ListCoordinatorsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code baton coordinator list}. */
@Command(
    name = "list",
    description = "List the coordinators, with the version of each reachable one.")
public final class CoordinatorListCommand extends ClusterSubcommand {
  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ListCoordinatorsRequest request =
        ListCoordinatorsRequest.newBuilder().setLocal(read.local).build();
    ListCoordinatorsResponse response = context.operator(cluster).cluster().coordinators(request);
    List<Coordinator> coordinators = response.getCoordinatorsList();
    Map<String, String> versions = versions(cluster, coordinators);
    context.printPlain(
        () -> json(coordinators, versions),
        display -> ListTables.coordinators(coordinators, versions, display));
    return ExitCode.OK;
  }

  /**
   * Returns the versions by coordinator id. Each coordinator is queried directly, which works
   * without a leader.
   */
  private static Map<String, String> versions(
      ClusterClient cluster, List<Coordinator> coordinators) {
    Map<String, HelloResponse> hellos =
        cluster.probe(coordinators.stream().map(Coordinator::getApiAddress).toList());
    Map<String, String> versions = new HashMap<>();
    for (Coordinator each : coordinators) {
      HelloResponse hello = hellos.get(each.getApiAddress());
      if (hello != null && hello.getCoordinatorId().equals(each.getId())) {
        versions.put(each.getId(), hello.getVersion());
      }
    }
    return versions;
  }

  private static JsonArray json(List<Coordinator> coordinators, Map<String, String> versions) {
    JsonArray array = new JsonArray();
    for (Coordinator each : coordinators) {
      JsonObject json = PlainJson.of(each);
      json.addProperty("version", versions.getOrDefault(each.getId(), ""));
      array.add(json);
    }
    return array;
  }
}
