package io.baton.cli.command.inspect;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.HealthStatus;
import io.baton.cli.text.StatusDiagnosis;
import io.baton.cli.text.StatusVerdict;
import io.baton.proto.v1.GetStatusResponse;

/** Formats the status as JSON: the coordinator's response, plus the CLI's diagnosis. */
final class StatusJson {
  private StatusJson() {}

  /**
   * Returns the status with the {@code health} of the cluster and of each group, the {@code
   * problems}, and the highest feature level that the cluster can have.
   */
  static JsonObject of(StatusDiagnosis diagnosis, StatusVerdict verdict, int possibleLevel) {
    GetStatusResponse status = diagnosis.status();
    JsonObject json = PlainJson.of(status);
    json.addProperty("possibleLevel", possibleLevel > 0 ? possibleLevel : status.getFeatureLevel());
    json.addProperty("health", verdict.health().name());
    JsonArray lines = new JsonArray();
    verdict.lines().forEach(lines::add);
    json.add("problems", lines);
    json.add("findings", ProblemJson.of(verdict.problems()));
    JsonArray groups = json.getAsJsonArray("groups");
    for (int i = 0; i < groups.size(); i++) {
      HealthStatus health = diagnosis.health(status.getGroups(i));
      groups.get(i).getAsJsonObject().addProperty("health", health.name());
    }
    return json;
  }
}
