package io.baton.cli.command.failover;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.baton.cli.command.CliContext;
import io.baton.cli.output.OutputFormat;
import io.baton.cli.output.PlainJson;
import io.baton.cli.output.ProtoJson;
import io.baton.operator.ForcedStop;
import java.util.List;

/**
 * Adds the fields {@code forced} and {@code forcedStops} to the result of a switchover or drain.
 */
final class ForcedStopJson {
  private ForcedStopJson() {}

  /**
   * Prints a result in one of the machine-readable formats. {@code -o json} prints the reply alone
   * unless a stop was forced.
   *
   * @param plain the result for {@code -o json=v2} and {@code -o yaml}
   */
  static void print(
      CliContext context, Message response, JsonObject plain, List<ForcedStop> stops) {
    if (context.format() == OutputFormat.json && !stops.isEmpty()) {
      JsonObject json = JsonParser.parseString(ProtoJson.pretty(response)).getAsJsonObject();
      context.print(PlainJson.pretty(withStops(json, stops)));
    } else {
      context.print(response, () -> withStops(plain, stops), display -> "");
    }
  }

  private static JsonObject withStops(JsonObject json, List<ForcedStop> stops) {
    JsonArray array = new JsonArray();
    for (ForcedStop stop : stops) {
      JsonObject item = new JsonObject();
      item.addProperty("group", stop.group());
      item.addProperty("slot", stop.slot());
      item.addProperty("member", stop.member());
      item.addProperty("epoch", stop.epoch());
      item.addProperty("reason", stop.reason());
      array.add(item);
    }
    json.addProperty("forced", !stops.isEmpty());
    json.add("forcedStops", array);
    return json;
  }
}
