package io.baton.cli.command.inspect;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.doctor.FindingIds;
import io.baton.health.problem.Problem;
import java.util.List;

/** Formats problems as the {@code findings} of {@code baton status} and {@code baton doctor}. */
final class ProblemJson {

  private ProblemJson() {}

  static JsonArray of(List<Problem> problems) {
    JsonArray findings = new JsonArray();
    problems.forEach(problem -> findings.add(of(problem)));
    return findings;
  }

  private static JsonObject of(Problem problem) {
    JsonObject json = new JsonObject();
    json.addProperty("id", FindingIds.id(problem));
    json.addProperty("code", problem.code().id());
    json.addProperty("severity", problem.severity().name());
    json.addProperty("subject", problem.code().area().label());
    json.addProperty("about", FindingIds.about(problem));
    json.addProperty("group", problem.group());
    json.addProperty("name", problem.subject());
    json.addProperty("sinceMillis", problem.sinceMillis());
    json.addProperty("text", problem.text());
    json.addProperty("advice", problem.remedy().text());
    json.addProperty("command", problem.remedy().command());
    return json;
  }
}
