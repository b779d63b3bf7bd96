package io.baton.cli.command.failover;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.command.CliContext;
import io.baton.operator.DiscardedLog;
import io.baton.operator.ForcedStop;
import java.util.List;

/**
 * Prints the machine-readable result of a handover, with the fields {@code forced}, {@code
 * forcedStops} and {@code discarded}. The last is omitted if it is empty.
 */
final class HandoverJson {
  private HandoverJson() {}

  /** Prints the result of a switchover or a drain. */
  static void print(
      CliContext context, JsonObject result, List<ForcedStop> stops, List<DiscardedLog> discarded) {
    addStops(result, stops);
    print(context, result, discarded);
  }

  /** Prints the result of a failover, which does not observe the former holder's stop. */
  static void print(CliContext context, JsonObject result, List<DiscardedLog> discarded) {
    if (!discarded.isEmpty()) {
      result.add("discarded", toJson(discarded));
    }
    context.printPlain(() -> result, display -> "");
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
