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
import io.baton.cli.text.StatusVerdict;
import io.baton.proto.v1.GetStatusResponse;

/** Formats the status as JSON: the coordinator's response, plus the CLI's diagnosis. */
final class StatusJson {
  private static final Gson PRETTY = new GsonBuilder().setPrettyPrinting().create();

  private StatusJson() {}

  /**
   * Returns the status for {@code -o json}. Adds the {@code health} of the cluster and of each
   * group, the {@code problems}, and the feature level that the cluster can be raised to, if there
   * is one.
   */
  static String of(StatusDiagnosis diagnosis, StatusVerdict verdict, int possibleLevel) {
    JsonObject json =
        JsonParser.parseString(ProtoJson.pretty(diagnosis.status())).getAsJsonObject();
    if (possibleLevel > 0) {
      json.addProperty("possible_level", possibleLevel);
    }
    return PRETTY.toJson(addDiagnosis(json, diagnosis, verdict));
  }

  /** Returns the status and the diagnosis for {@code -o json=v2} and {@code -o yaml}. */
  static JsonObject plain(StatusDiagnosis diagnosis, StatusVerdict verdict, int possibleLevel) {
    GetStatusResponse status = diagnosis.status();
    JsonObject json = PlainJson.of(status);
    json.addProperty("possibleLevel", possibleLevel > 0 ? possibleLevel : status.getFeatureLevel());
    return addDiagnosis(json, diagnosis, verdict);
  }

  private static JsonObject addDiagnosis(
      JsonObject json, StatusDiagnosis diagnosis, StatusVerdict verdict) {
    json.addProperty("health", verdict.health().name());
    JsonArray lines = new JsonArray();
    verdict.lines().forEach(lines::add);
    json.add("problems", lines);
    json.add("findings", ProblemJson.of(verdict.problems()));
    JsonArray groups = json.getAsJsonArray("groups");
    for (int i = 0; i < groups.size(); i++) {
      HealthStatus health = diagnosis.health(diagnosis.status().getGroups(i));
      groups.get(i).getAsJsonObject().addProperty("health", health.name());
    }
    return json;
  }
}
