package io.baton.coordinator.hook;

import com.google.gson.JsonObject;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a hook is told of a failover that has ended. Every coordinator makes the same of it.
 *
 * @param started the event by which the next holder is active
 * @param text a sentence for people
 */
record FailoverNotification(
    String cluster, HistoryEvent started, HandoverRecord handover, String text) {
  /** The slots that a member loses at one moment are one failover. */
  record Incident(String group, long session, long detectedMillis) {}

  Incident incident() {
    return new Incident(group(), handover.session(), handover.detectedMillis());
  }

  String group() {
    return started.group();
  }

  /** For the log. */
  String name() {
    return "group=" + group() + " epoch=" + started.epoch();
  }

  /** On one line. */
  String json() {
    JsonObject json = new JsonObject();
    json.addProperty("cluster", cluster);
    json.addProperty("group", group());
    json.addProperty("slot", started.slot());
    json.addProperty("from", handover.from());
    json.addProperty("to", started.member());
    json.addProperty("epoch", started.epoch());
    json.addProperty("cause", handover.cause().name());
    json.addProperty("detail", handover.detail());
    json.addProperty("planned", !handover.isFailover());
    json.addProperty("detectedMillis", handover.detectedMillis());
    json.addProperty("activeMillis", handover.activeMillis());
    json.addProperty("text", text);
    return json + "\n";
  }

  /** Names and numbers only: no free text of a member's gets into a shell's variables. */
  Map<String, String> variables() {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("BATON_CLUSTER", cluster);
    variables.put("BATON_GROUP", group());
    variables.put("BATON_SLOT", Integer.toString(started.slot()));
    variables.put("BATON_FROM", handover.from());
    variables.put("BATON_TO", started.member());
    variables.put("BATON_EPOCH", Long.toString(started.epoch()));
    variables.put("BATON_CAUSE", handover.cause().name());
    return variables;
  }
}
