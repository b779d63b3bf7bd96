package io.baton.jepsen.replication;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.OperatorException;
import io.baton.operator.Switchover;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A cluster under {@code baton run}, with a shipped recipe and its group file. */
final class BatonManager implements FailoverManager {
  private final DatabaseCluster cluster;
  private final Testbed testbed;
  private final String group;
  private final int peerPort = FreePorts.one();
  private Consumer<Member> service = member -> {};

  /** Creates the group, with additional lines for its file. The coordinators must be running. */
  BatonManager(DatabaseCluster cluster, String... settings)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.testbed = cluster.testbed;
    this.group = cluster.name;
    List<String> overrides = new ArrayList<>(List.of(settings));
    overrides.add("group: " + group);
    overrides.add(
        "replication: " + (cluster.configuration.synchronous() ? "" : "a") + "synchronous");
    overrides.add("on-coordinator-loss: hold-if-peers-agree");
    OperatorShell shell = testbed.shell();
    List<String> lines =
        new ArrayList<>(
            Files.readAllLines(
                shell.home().resolve("recipes/" + cluster.database.recipe + ".yaml")));
    for (String override : overrides) {
      lines.removeIf(line -> line.startsWith(override.substring(0, override.indexOf(' '))));
      lines.add(override);
    }
    Files.write(shell.directory().resolve("group.yaml"), lines);
    shell.run("baton --timeout 120s apply -f group.yaml");
    if (cluster.nodes.get(0) instanceof Postgres first) {
      first.initdb();
      Database.POSTGRES_SETTINGS.forEach((key, value) -> first.configure(key + " = " + value));
    }
  }

  /** Many JVMs start at once, which must not keep the coordinators from electing a leader. */
  static void startCoordinators(Testbed testbed, int count) throws InterruptedException {
    testbed.startCluster(
        ClusterPlan.of(count).withFlags("--timing.election-timeout=1000ms..2000ms"));
  }

  /**
   * Sets further variables, and restarts {@code baton run} if it fails, as its systemd unit does.
   */
  BatonManager asService(Map<String, String> variables) {
    List<String> prefix = new ArrayList<>(OrdinaryUser.prefix("-all"));
    prefix.addAll(List.of("sh", "-c", "until \"$@\"; do echo \"$0 $?\"; sleep 1; done"));
    prefix.add("Restarting baton run after the exit code");
    service = member -> variables.forEach(member.launchedBy(prefix)::variable);
    return this;
  }

  @Override
  public ProcessHandle start(Server node) {
    Machine machine = node.machine();
    Member member =
        testbed
            .member(group, machine.name())
            .from(OrdinaryUser.distribution())
            .launchedBy(OrdinaryUser.prefix("-all"))
            .variable("BATON_JAVA_HOME", System.getProperty("java.home"))
            .options("--recipe", cluster.database.recipe, "--address", node.address())
            .options("--host", machine.address(), "--insecure-peers")
            .options("--peers", machine.address() + ":" + peerPort)
            .options("--state-directory", machine.directory() + "/baton");
    if (node instanceof Postgres postgres) {
      postgres.credentials().forEach(member::variable);
      service.accept(member);
      return member.start(postgres.plainCommand()).supervisor();
    }
    return member.start(node.command()).supervisor();
  }

  @Override
  public Optional<String> settledPrimary() throws IOException {
    Group state;
    try {
      state = testbed.operator().groups().get(group);
    } catch (OperatorException e) {
      throw new IOException(e);
    }
    return state.getLeasesList().stream()
        .filter(lease -> lease.getStarted() && lease.getRevokedAtRevision() == 0)
        .map(Lease::getMember)
        .filter(primary -> state.getMembersReady() == cluster.nodes.size())
        .filter(primary -> promotableReplicas(state, primary) == cluster.nodes.size() - 1)
        .findFirst();
  }

  private long promotableReplicas(Group state, String primary) {
    return state.getReplication().getReplicasList().stream()
        .filter(replica -> !replica.getMember().equals(primary) && replica.getFollowing())
        .filter(replica -> replica.hasLag() && replica.getLag() <= MAX_LAG_BYTES)
        .filter(replica -> replica.getInSync() || !cluster.configuration.synchronous())
        .count();
  }

  @Override
  public String switchover(Server from, Server to) {
    try {
      Switchover switchover = testbed.operator().switchover(group, to.machine().name());
      return switchover.await(DatabaseCluster.TIMEOUT).toString();
    } catch (OperatorException refused) {
      return refused.toString();
    }
  }

  @Override
  public void restart(Server primary) throws InterruptedException {
    cluster.note(testbed.shell().run("baton restart " + group + " " + primary.machine().name()));
  }

  /** Requests a failover from a dead holder that accepts data loss, and returns the response. */
  String forceFailover(Server to) {
    FailoverRequest.Builder request = FailoverRequest.newBuilder().setGroup(group);
    request.setTo(to.machine().name()).setAcceptDataLoss(true).setHolderIsDead(true);
    try {
      return testbed.operator().failovers().failover(request.build()).toString();
    } catch (OperatorException refused) {
      return refused.toString();
    }
  }

  @Override
  public List<Machine> coordinators() {
    LocalCluster servers = testbed.cluster();
    return IntStream.range(0, servers.size())
        .mapToObj(i -> testbed.machine(servers.id(i)))
        .toList();
  }

  @Override
  public void startCoordinator(Machine machine) {
    testbed.cluster().start(coordinators().indexOf(machine));
  }

  @Override
  public String explain() throws InterruptedException {
    return testbed.shell().run("baton --timeout 60s explain " + group);
  }
}
