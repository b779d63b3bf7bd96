package io.baton.cli.command.failover;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.baton.cli.command.CliContext;
import io.baton.cli.output.OutputFormat;
import io.baton.cli.output.PlainJson;
import io.baton.cli.output.ProtoJson;
import io.baton.operator.DiscardedLog;
import io.baton.operator.ForcedStop;
import java.util.List;

/**
 * Prints the machine-readable result of a handover, with the fields {@code forced}, {@code
 * forcedStops} and {@code discarded}. The last is omitted if it is empty. {@code -o json} also
 * omits the others unless a stop was forced.
 */
final class HandoverJson {
  private HandoverJson() {}

  /**
   * Prints the result of a switchover or a drain.
   *
   * @param plain the result for {@code -o json=v2} and {@code -o yaml}
   */
  static void print(
      CliContext context,
      Message response,
      JsonObject plain,
      List<ForcedStop> stops,
      List<DiscardedLog> discarded) {
    boolean legacy = context.format() == OutputFormat.json;
    JsonObject json =
        legacy ? JsonParser.parseString(ProtoJson.pretty(response)).getAsJsonObject() : plain;
    if (!legacy || !stops.isEmpty()) {
      addStops(json, stops);
    }
    print(context, response, json, !stops.isEmpty(), discarded);
  }

  /** Prints the result of a failover, which does not observe the former holder's stop. */
  static void print(CliContext context, Message response, List<DiscardedLog> discarded) {
    JsonObject json =
        context.format() == OutputFormat.json
            ? JsonParser.parseString(ProtoJson.pretty(response)).getAsJsonObject()
            : PlainJson.of(response);
    print(context, response, json, false, discarded);
  }

  private static void print(
      CliContext context,
      Message response,
      JsonObject json,
      boolean extended,
      List<DiscardedLog> discarded) {
    if (!discarded.isEmpty()) {
      json.add("discarded", toJson(discarded));
    }
    if (extended || !discarded.isEmpty()) {
      context.printPlain(() -> json, display -> "");
    } else {
      context.print(response, () -> json, display -> "");
    }
  }

  private static void addStops(JsonObject json, List<ForcedStop> stops) {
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
  }

  private static JsonArray toJson(List<DiscardedLog> discarded) {
    JsonArray array = new JsonArray();
    for (DiscardedLog log : discarded) {
      JsonObject item = new JsonObject();
      item.addProperty("group", log.group());
      item.addProperty("member", log.member());
      item.addProperty("epoch", log.epoch());
      log.amount().ifPresent(amount -> item.addProperty("amount", amount));
      array.add(item);
    }
    return array;
  }
}
