package io.baton.cli.command.inspect;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.cli.output.PlainJson;
import io.baton.cli.output.ProtoJson;
import io.baton.cli.text.HealthStatus;
import io.baton.cli.text.StatusDiagnosis;
import io.baton.proto.v1.GetStatusResponse;

/** Formats the status as JSON: the coordinator's response, plus the CLI's diagnosis. */
final class StatusJson {
  private static final Gson PRETTY = new GsonBuilder().setPrettyPrinting().create();

  private StatusJson() {}

  /**
   * Returns the status for {@code -o json}. Adds the {@code health} of the cluster and of each
   * group, the {@code problems}, and the feature level that the cluster can be raised to, if there
   * is one.
   *
   * @param status the response with the problems of jobs added, which determines the health
   */
  static String of(
      GetStatusResponse response,
      GetStatusResponse status,
      StatusDiagnosis diagnosis,
      int possibleLevel) {
    JsonObject json = JsonParser.parseString(ProtoJson.pretty(response)).getAsJsonObject();
    if (possibleLevel > 0) {
      json.addProperty("possible_level", possibleLevel);
    }
    return PRETTY.toJson(addDiagnosis(json, status, diagnosis));
  }

  /** Returns the status and the diagnosis for {@code -o json=v2} and {@code -o yaml}. */
  static JsonObject plain(
      GetStatusResponse response,
      GetStatusResponse status,
      StatusDiagnosis diagnosis,
      int possibleLevel) {
    JsonObject json = PlainJson.of(response);
    json.addProperty("possibleLevel", possibleLevel > 0 ? possibleLevel : status.getFeatureLevel());
    return addDiagnosis(json, status, diagnosis);
  }

  private static JsonObject addDiagnosis(
      JsonObject json, GetStatusResponse status, StatusDiagnosis diagnosis) {
    json.addProperty("health", diagnosis.health().name());
    JsonArray problems = new JsonArray();
    diagnosis.problems().forEach(problems::add);
    json.add("problems", problems);
    JsonArray groups = json.getAsJsonArray("groups");
    for (int i = 0; i < groups.size(); i++) {
      groups
          .get(i)
          .getAsJsonObject()
          .addProperty("health", HealthStatus.of(status, status.getGroups(i)).name());
    }
    return json;
  }
}
