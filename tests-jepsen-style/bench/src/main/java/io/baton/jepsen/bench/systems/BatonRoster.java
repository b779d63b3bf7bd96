package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.GroupHandle;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.watch.GroupWatch;
import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.membership.Roster;
import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** A Baton group whose members hold no lease. Each client is a runtime that has one idle agent. */
final class BatonRoster implements Roster {
  private final BatonNodes nodes;
  private final String group;
  private final String[] endpoints;
  private final List<AgentRuntime> clients;
  private final List<Agent> agents = new ArrayList<>();
  private final List<GroupWatch> watches = new ArrayList<>();

  BatonRoster(BatonNodes nodes, int clientCount) throws InterruptedException {
    this.nodes = nodes;
    this.clients = Stream.generate(AgentRuntime::new).limit(clientCount).toList();
    this.group = nodes.group(TTL_MILLIS);
    this.endpoints = nodes.cluster().harnessEndpoints().toArray(String[]::new);
    String other = nodes.group(TTL_MILLIS);
    for (int i = 0; i < clientCount; i++) {
      agents.add(member(other, i).start());
    }
    Await.until(
        "the connections", BatonNodes.TIMEOUT, () -> agents.stream().allMatch(Agent::isConnected));
  }

  private AgentBuilder member(String of, int number) {
    return Agent.builder()
        .endpoints(endpoints)
        .runtime(clients.get(number % clients.size()))
        .shutdownHook(false)
        .group(of)
        .member("m" + number)
        .address(ADDRESS);
  }

  @Override
  public void subscribe(int number, Subscriber subscriber) throws InterruptedException {
    GroupWatch watch =
        GroupWatch.builder()
            .endpoints(endpoints)
            .runtime(clients.get(number % clients.size()))
            .group(group)
            .subscriber(update -> {
              update.left().forEach(member -> subscriber.left(member.id()));
              update.joined().forEach(member -> subscriber.joined(member.id()));
            })
            .open();
    watches.add(watch);
    var _ = watch.await(BatonNodes.TIMEOUT).orElseThrow();
  }

  @Override
  public AutoCloseable join(String member) {
    GroupHandle joined =
        agents.get(0).join(group, settings -> settings.member(member).address(ADDRESS));
    return joined::leave;
  }

  @Override
  public IntSupplier startSubscribingMember(int number) {
    Agent agent = member(group, number).start();
    agents.add(agent);
    GroupWatch watch = agent.group().subscribe();
    return () -> watch.latest().members().size();
  }

  @Override
  public SessionSet createMembers(int count) throws InterruptedException {
    return nodes.createSessions(group, count, TTL_MILLIS);
  }

  @Override
  public void close() {
    watches.forEach(GroupWatch::close);
    agents.stream()
        .map(agent -> agent.closeAsync(Duration.ZERO))
        .toList()
        .forEach(CompletableFuture::join);
    clients.forEach(AgentRuntime::close);
  }
}
