package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.state.model.AccessControl;
import io.baton.proto.v1.Refusal;
import io.baton.proto.v1.RefusalCause;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The agents that this coordinator has refused in the last two minutes, and has not accepted since.
 * Clients that have proved nothing are kept apart, so they can neither displace known ones nor get
 * text of their choice into a status. Bounded and thread-safe.
 */
public final class Refusals {
  /** The number of groups that a refusal names at most. */
  public static final int MAX_GROUPS = 20;

  private static final int MAX_KNOWN = 256;
  private static final int MAX_UNKNOWN = 8;
  private static final int MAX_REMEMBERED_CLIENTS = 10_000;
  private static final int MAX_NAME_CHARS = 128;

  /** Several times the longest pause between an agent's attempts. */
  private static final long RETENTION_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final AgentProcesses processes;
  private final LongSupplier nanos;
  private final Map<Key, Entry> known = new RecentMap<>(MAX_KNOWN);
  private final Map<Key, Entry> unknown = new RecentMap<>(MAX_UNKNOWN);
  private final Map<Client, List<String>> groupsOfClients = new RecentMap<>(MAX_REMEMBERED_CLIENTS);

  private record Client(String name, String address) {
    static Client of(String name, Caller caller) {
      return new Client(
          name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)), caller.address());
    }
  }

  /** The group is empty unless a membership was denied. */
  private record Key(RefusalCause cause, Client client, String group) {}

  private record Entry(Refusal refusal, String process, long lastNanos) {}

  Refusals(AgentProcesses processes, LongSupplier nanos) {
    this.processes = processes;
    this.nanos = nanos;
  }

  /** Records that an agent could not be authenticated. */
  synchronized void unauthenticated(Caller caller, CredentialFault fault, AccessControl access) {
    String name = fault.proven() ? fault.name() : processes.recentName(caller).orElse("");
    if (name.isEmpty()) {
      String claimed = access.accounts().containsKey(fault.name()) ? fault.name() : "";
      record(unknown, new Key(fault.cause(), Client.of(claimed, caller), ""), caller, "");
    } else {
      record(known, new Key(fault.cause(), Client.of(name, caller), ""), caller, "");
    }
  }

  /**
   * Records that an agent's account does not allow a membership. The group and the member must be
   * valid names, or empty if it allows no session at all.
   */
  synchronized void denied(Caller caller, String group, String member) {
    if (caller.isAuthenticated()) {
      Key key = new Key(RefusalCause.REFUSAL_CAUSE_DENIED, Client.of(caller.name(), caller), group);
      record(known, key, caller, member);
    }
  }

  private void record(Map<Key, Entry> table, Key key, Caller caller, String member) {
    expire();
    long nowMillis = System.currentTimeMillis();
    Entry earlier = table.get(key);
    Refusal refusal =
        Refusal.newBuilder()
            .setCause(key.cause())
            .setClient(key.client().name())
            .setAddress(key.client().address())
            .addAllGroups(
                key.group().isEmpty()
                    ? groupsOfClients.getOrDefault(key.client(), List.of())
                    : List.of(key.group()))
            .setMember(member)
            .setSinceMillis(earlier == null ? nowMillis : earlier.refusal().getSinceMillis())
            .setLastMillis(nowMillis)
            .build();
    table.put(key, new Entry(refusal, caller.agent().process(), nanos.getAsLong()));
  }

  /** Records that an agent's credentials were accepted. */
  synchronized void authenticated(Caller caller) {
    unknown.keySet().removeIf(key -> key.client().address().equals(caller.address()));
    clear(caller, key -> key.cause() != RefusalCause.REFUSAL_CAUSE_DENIED);
  }

  /** Records that an agent may have a session, and may act in these groups. */
  synchronized void allowed(Caller caller, Collection<String> groups) {
    if (caller.isAuthenticated()) {
      clear(caller, key -> key.group().isEmpty() || groups.contains(key.group()));
      groupsOfClients.compute(
          Client.of(caller.name(), caller),
          (client, before) ->
              Stream.concat(groups.stream(), before == null ? Stream.empty() : before.stream())
                  .distinct()
                  .limit(MAX_GROUPS)
                  .toList());
    }
  }

  private void clear(Caller caller, Predicate<Key> resolved) {
    Client client = Client.of(caller.name(), caller);
    String process = caller.agent().process();
    known
        .entrySet()
        .removeIf(each ->
            resolved.test(each.getKey())
                && (each.getKey().client().equals(client)
                    || (!process.isEmpty() && process.equals(each.getValue().process()))));
  }

  /** Returns the refusals, those of known clients first. Their coordinator is not set. */
  public synchronized List<Refusal> recent() {
    expire();
    return Stream.concat(
            known.values().stream().map(each -> each.refusal().toBuilder().setKnown(true).build()),
            unknown.values().stream().map(Entry::refusal))
        .toList();
  }

  private void expire() {
    long now = nanos.getAsLong();
    Predicate<Entry> old = each -> now - each.lastNanos() > RETENTION_NANOS;
    known.values().removeIf(old);
    unknown.values().removeIf(old);
  }
}
