package io.baton.run.api;

import io.baton.agent.ActiveMember;
import io.baton.agent.Lease;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Json;
import io.baton.run.api.http.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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

  StatusRoutes(String member, MemberSlots slots, GroupWatch watch, GrantThreads threads) {
    this.member = member;
    this.slots = slots;
    this.watch = watch;
    this.threads = threads;
  }

  void status(Exchange exchange) throws Refusal {
    var unused = new Parameters(exchange.request(), "GET");
    exchange.respond(describe());
  }

  synchronized void watch(Exchange exchange) throws Refusal {
    var unused = new Parameters(exchange.request(), "GET");
    threads.reserve();
    watchers.put(exchange, "");
    exchange.whenClosed(() -> forget(exchange));
    publish();
  }

  private synchronized void forget(Exchange exchange) {
    watchers.remove(exchange);
    threads.free();
  }

  /** Sends changes to the watchers. One that reads slowly skips states, so no queue can grow. */
  synchronized void publish() {
    if (watchers.isEmpty()) {
      return;
    }
    Json status = describe();
    String line = status.toString();
    watchers.replaceAll(
        (exchange, sent) ->
            !sent.equals(line) && !exchange.isBacklogged() && exchange.send(status) ? line : sent);
  }

  private Json describe() {
    GroupSnapshot snapshot = watch.latest();
    Map<String, List<Json>> slotsByMember = new HashMap<>();
    for (ActiveMember active : snapshot.actives().values()) {
      slotsByMember
          .computeIfAbsent(active.member(), id -> new ArrayList<>())
          .add(slot(active.slot(), active.epoch()));
    }
    List<Json> own = new ArrayList<>();
    for (Lease lease : slots.current()) {
      own.add(slot(lease.slot(), lease.epoch()));
    }
    return new Json()
        .put("group", snapshot.group())
        .put("member", member)
        .put("role", role(own))
        .put("slots", own)
        .put("connected", watch.isConnected())
        .put(
            "members",
            snapshot.members().values().stream()
                .map(each -> describe(each, slotsByMember.getOrDefault(each.id(), List.of())))
                .toList());
  }

  private static Json describe(GroupMember member, List<Json> slots) {
    Json metadata = new Json();
    new TreeMap<>(member.metadata()).forEach(metadata::put);
    return new Json()
        .put("id", member.id())
        .put("role", role(slots))
        .put("address", member.address())
        .put("slots", slots)
        .put("readiness", member.readiness().name().toLowerCase(Locale.ROOT))
        .put("host", member.host())
        .put("zone", member.zone())
        .put("metadata", metadata);
  }

  private static String role(List<Json> slots) {
    return slots.isEmpty() ? "passive" : "active";
  }

  private static Json slot(int slot, long epoch) {
    return new Json().put("slot", slot).put("epoch", epoch);
  }
}
