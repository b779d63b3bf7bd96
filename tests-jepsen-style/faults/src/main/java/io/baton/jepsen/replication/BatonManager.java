package io.baton.jepsen.replication;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.operator.Operator;
import io.baton.operator.OperatorException;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cluster under {@code baton run}, with a shipped recipe and its group file. */
final class BatonManager implements FailoverManager {
  private static final int PEER_PORT = 7100;

  private final Testbed testbed;
  private final String group;
  private final Configuration configuration;
  private final Database database;
  private final OperatorShell shell;
  private final Operator operator;

  BatonManager(
      Testbed testbed,
      String group,
      Configuration configuration,
      List<Machine> machines,
      Database database)
      throws IOException, InterruptedException {
    this.testbed = testbed;
    this.group = group;
    this.configuration = configuration;
    this.database = database;
    List<String> endpoints = testbed.coordinators().endpoints();
    this.shell =
        new OperatorShell(
            ClusterPlan.of(1).home(),
            Files.createDirectories(testbed.output().resolve("groups").resolve(group)),
            Map.of(
                "BATON_ENDPOINTS",
                String.join(",", endpoints),
                "BATON_JAVA_HOME",
                System.getProperty("java.home")));
    createGroup();
    for (int i = 0; i < machines.size(); i++) {
      database.prepare(machines.get(i), i == 0);
    }
    this.operator = Operator.builder(String.join(",", endpoints)).timeout(TTL).connect();
  }

  private void createGroup() throws IOException, InterruptedException {
    Map<String, Object> overrides =
        Map.of(
            "group",
            group,
            "ttl",
            TTL.toSeconds() + "s",
            "max-lag",
            MAX_LAG_BYTES,
            "replication",
            configuration.synchronous() ? "synchronous" : "asynchronous",
            "on-coordinator-loss",
            "hold-if-peers-agree");
    List<String> lines =
        new ArrayList<>(
            Files.readAllLines(shell.home().resolve("recipes/" + database.recipe() + ".yaml")));
    overrides.forEach(
        (key, value) -> {
          lines.removeIf(line -> line.startsWith(key + ":"));
          lines.add(key + ": " + value);
        });
    Files.write(shell.directory().resolve("group.yaml"), lines);
    shell.run("baton --timeout 60s apply -f group.yaml");
  }

  @Override
  public void start(Machine machine) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of(shell.home().resolve("bin/baton").toString(), "run", group));
    command.addAll(List.of("--recipe", database.recipe()));
    command.addAll(List.of("--member", machine.name(), "--host", machine.address()));
    command.addAll(List.of("--address", machine.address() + ":" + database.port()));
    command.addAll(List.of("--peers", machine.address() + ":" + PEER_PORT, "--insecure-peers"));
    command.addAll(List.of("--state-directory", machine.directory() + "/baton", "--"));
    command.addAll(database.command(machine));
    Map<String, String> environment = new HashMap<>(shell.environment());
    environment.putAll(database.environment());
    // The machines share /tmp, where JVMs with the same PID would use the same file.
    environment.put("BATON_JAVA_OPTS", "-XX:-UsePerfData");
    machine.boot(command, environment);
  }

  @Override
  public Optional<String> settledPrimary() throws IOException {
    Group state;
    try {
      state = operator.groups().get(GetGroupRequest.newBuilder().setName(group).build()).getGroup();
    } catch (OperatorException e) {
      throw new IOException(e);
    }
    return state.getLeasesList().stream()
        .filter(lease -> lease.getStarted() && lease.getRevokedAtRevision() == 0)
        .map(Lease::getMember)
        .filter(primary -> state.getMembersReady() == configuration.nodes())
        .filter(primary -> promotableReplicas(state, primary) == configuration.nodes() - 1)
        .findFirst();
  }

  private long promotableReplicas(Group state, String primary) {
    return state.getReplication().getReplicasList().stream()
        .filter(replica -> !replica.getMember().equals(primary) && replica.getFollowing())
        .filter(replica -> replica.hasLag() && replica.getLag() <= MAX_LAG_BYTES)
        .filter(replica -> replica.getInSync() || !configuration.synchronous())
        .count();
  }

  @Override
  public String switchover(Machine from, Machine to) {
    try {
      return operator.switchover(group, to.name()).await(TTL.multipliedBy(6)).toString();
    } catch (OperatorException refused) {
      return refused.toString();
    }
  }

  /** Requests a failover from a dead holder that accepts data loss, and returns the response. */
  String forceFailover(Machine to) {
    try {
      return operator
          .failovers()
          .failover(
              FailoverRequest.newBuilder()
                  .setGroup(group)
                  .setTo(to.name())
                  .setAcceptDataLoss(true)
                  .setHolderIsDead(true)
                  .build())
          .toString();
    } catch (OperatorException refused) {
      return refused.toString();
    }
  }

  @Override
  public List<String> coordinatorAddresses() {
    return testbed.coordinatorAddresses();
  }

  @Override
  public String explain() throws InterruptedException {
    return shell.run("baton --timeout 30s explain " + group);
  }

  @Override
  public void close() {
    operator.close();
  }
}
