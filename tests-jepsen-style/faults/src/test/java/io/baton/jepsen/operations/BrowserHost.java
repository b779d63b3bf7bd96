package io.baton.jepsen.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import io.baton.agent.lock.Locks;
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
 * lock      MEMBER GROUP NAME,...            (waits for the locks in the background, and keeps them)
 * </pre>
 */
public final class BrowserHost {
  private final AgentRuntime runtime = new AgentRuntime(4);
  private final Map<String, Agent> agents = new HashMap<>();
  private final List<String> args;

  private BrowserHost(List<String> args) {
    this.args = args;
  }

  /** Runs until standard input is closed. */
  public static void main(String[] args) throws IOException {
    BrowserHost host = new BrowserHost(List.of(args));
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      host.execute(List.of(line.split("\t", -1)));
    }
    Runtime.getRuntime().halt(0);
  }

  private void execute(List<String> fields) {
    String member = fields.get(1);
    switch (fields.get(0)) {
      case "join", "share" -> agents.put(member, start(fields));
      case "unhealthy" -> reportReadiness(member, Readiness.UNHEALTHY, fields.get(2));
      case "ready" -> reportReadiness(member, Readiness.READY, "");
      case "leave" -> Objects.requireNonNull(agents.remove(member)).close();
      case "lock" -> lock(Objects.requireNonNull(agents.get(member)), fields.get(2), fields.get(3));
      default -> throw new IllegalArgumentException(fields.toString());
    }
  }

  private static void lock(Agent agent, String group, String names) {
    Locks locks = agent.group(group).locks();
    new Thread(() -> List.of(names.split(",", -1)).forEach(name -> locks.lock(name).lock()))
        .start();
  }

  private void reportReadiness(String member, Readiness readiness, String reason) {
    Agent agent = Objects.requireNonNull(agents.get(member));
    agent.groups().forEach(group -> agent.group(group).setReadiness(readiness, reason));
  }

  private Agent start(List<String> fields) {
    AgentBuilder agent =
        Agent.builder().endpoints(args.get(0)).host(args.get(1)).zone(args.get(2)).runtime(runtime);
    for (String group : fields.get(2).split(",", -1)) {
      agent.group(group).member(fields.get(1)).address(fields.get(3)).readiness(Readiness.READY);
      if (!fields.get(4).isEmpty()) {
        agent.metadata("note", fields.get(4));
      }
      if (fields.get(0).equals("share")) {
        agent.shards(new NoOpListener());
      } else {
        agent.listener(new NoOpListener());
      }
    }
    // The tests kill this process in place of a whole host.
    return agent.crashWitness(false).start();
  }

  private static final class NoOpListener implements RoleListener, ShardListener {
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
