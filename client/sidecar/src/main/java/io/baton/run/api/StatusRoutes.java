package io.baton.run.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.agent.ActiveMember;
import io.baton.agent.Lease;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Refusal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Serves the member's role and the group's members, from memory. Thread-safe. */
final class StatusRoutes {
  private final String member;
  private final MemberSlots slots;
  private final GroupWatch watch;
  private final GrantThreads threads;

  /** The line that each watcher got last. */
  private final Map<Exchange, String> watchers = new HashMap<>();

  /** The latest line. Watchers share this instance, so that comparing with it takes no time. */
  private String line = "";

  StatusRoutes(String member, MemberSlots slots, GroupWatch watch, GrantThreads threads) {
    this.member = member;
    this.slots = slots;
    this.watch = watch;
    this.threads = threads;
  }

  void status(Exchange exchange) throws Refusal {
    var _ = new Parameters(exchange.request(), "GET");
    exchange.respond(describe());
  }

  /** Begins a watch. Watches get only half of the room, so that they cannot keep out a grant. */
  synchronized void watch(Exchange exchange) throws Refusal {
    var _ = new Parameters(exchange.request(), "GET");
    int maxWatches = threads.maxStreams() / 2;
    if (watchers.size() >= maxWatches) {
      throw ApiError.UNAVAILABLE.because("the limit of " + maxWatches + " watches is reached");
    }
    threads.reserve();
    updateLine();
    watchers.put(exchange, sendIfChanged(exchange, ""));
    exchange.whenClosed(() -> forget(exchange));
  }

  private synchronized void forget(Exchange exchange) {
    watchers.remove(exchange);
    threads.free();
  }

  /** Sends changes to the watchers. One that reads slowly skips states, so no queue can grow. */
  synchronized void publish() {
    if (!watchers.isEmpty()) {
      updateLine();
      watchers.replaceAll(this::sendIfChanged);
    }
  }

  private void updateLine() {
    String current = describe().toString();
    line = current.equals(line) ? line : current;
  }

  /** Returns the line that the watcher has afterwards. */
  private String sendIfChanged(Exchange watcher, String sent) {
    return !watcher.isBacklogged() && (sent.equals(line) || watcher.send(line)) ? line : sent;
  }

  private JsonObject describe() {
    GroupSnapshot snapshot = watch.latest();
    Map<String, JsonArray> slotsByMember = new HashMap<>();
    for (ActiveMember active : snapshot.actives().values()) {
      slotsByMember
          .computeIfAbsent(active.member(), id -> new JsonArray())
          .add(slot(active.slot(), active.epoch()));
    }
    JsonArray own = new JsonArray();
    for (Lease lease : slots.current()) {
      own.add(slot(lease.slot(), lease.epoch()));
    }
    JsonArray members = new JsonArray();
    for (GroupMember each : snapshot.members().values()) {
      members.add(describe(each, slotsByMember.getOrDefault(each.id(), new JsonArray())));
    }
    JsonObject status = new JsonObject();
    status.addProperty("group", snapshot.group());
    status.addProperty("member", member);
    status.addProperty("role", role(own));
    status.add("slots", own);
    status.addProperty("connected", watch.isConnected());
    status.add("members", members);
    return status;
  }

  private static JsonObject describe(GroupMember member, JsonArray slots) {
    JsonObject metadata = new JsonObject();
    new TreeMap<>(member.metadata()).forEach(metadata::addProperty);
    JsonObject json = new JsonObject();
    json.addProperty("id", member.id());
    json.addProperty("role", role(slots));
    json.addProperty("address", member.address());
    json.add("slots", slots);
    json.addProperty("readiness", member.readiness().name().toLowerCase(Locale.ROOT));
    json.addProperty("host", member.host());
    json.addProperty("zone", member.zone());
    json.add("metadata", metadata);
    return json;
  }

  private static String role(JsonArray slots) {
    return slots.isEmpty() ? "passive" : "active";
  }

  private static JsonObject slot(int slot, long epoch) {
    JsonObject json = new JsonObject();
    json.addProperty("slot", slot);
    json.addProperty("epoch", epoch);
    return json;
  }
}
