package io.baton.jepsen.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import io.baton.agent.runtime.AgentRuntime;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs all members of one host for the browser test. The members do no work.
 *
 * <p>The arguments are the endpoints, the host and the zone. The process executes commands from
 * standard input, one per line with tab-separated fields, and exits when the input is closed:
 *
 * <pre>
 * join      MEMBER GROUP,... ADDRESS NOTE
 * share     MEMBER GROUP,... ADDRESS NOTE    (joins sharded groups)
 * unhealthy MEMBER REASON
 * ready     MEMBER
 * leave     MEMBER
 * </pre>
 */
public final class HostMain {
  private final AgentRuntime runtime = new AgentRuntime(4);
  private final Map<String, Agent> agents = new HashMap<>();
  private final List<String> args;

  private HostMain(List<String> args) {
    this.args = args;
  }

  /** Runs until standard input is closed. */
  public static void main(String[] args) throws IOException {
    HostMain host = new HostMain(List.of(args));
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      host.obey(List.of(line.split("\t", -1)));
    }
    Runtime.getRuntime().halt(0);
  }

  private void obey(List<String> words) {
    String member = words.get(1);
    switch (words.get(0)) {
      case "join", "share" -> agents.put(member, start(words));
      case "unhealthy" -> say(member, Readiness.UNHEALTHY, words.get(2));
      case "ready" -> say(member, Readiness.READY, "");
      case "leave" -> Objects.requireNonNull(agents.remove(member)).close();
      default -> throw new IllegalArgumentException(words.toString());
    }
  }

  private void say(String member, Readiness readiness, String why) {
    Agent agent = Objects.requireNonNull(agents.get(member));
    agent.groups().forEach(group -> agent.setReadiness(group, readiness, why));
  }

  private Agent start(List<String> words) {
    AgentBuilder agent =
        Agent.builder().endpoints(args.get(0)).host(args.get(1)).zone(args.get(2)).runtime(runtime);
    for (String group : words.get(2).split(",", -1)) {
      agent.group(group).member(words.get(1)).address(words.get(3)).readiness(Readiness.READY);
      if (!words.get(4).isEmpty()) {
        agent.metadata("note", words.get(4));
      }
      if (words.get(0).equals("share")) {
        agent.shards(new Idle());
      } else {
        agent.listener(new Idle());
      }
    }
    return agent.start();
  }

  private static final class Idle implements RoleListener, ShardListener {
    @Override
    public void onActive(Lease lease) {}

    @Override
    public void onPassive(Cause cause) {}

    @Override
    public void onAssigned(List<Lease> leases) {}

    @Override
    public void onRevoked(List<Lease> leases, Cause cause) {}
  }
}
