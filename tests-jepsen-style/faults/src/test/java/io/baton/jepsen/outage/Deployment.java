package io.baton.jepsen.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.coordinators.MutualTls;
import io.baton.jepsen.inprocess.CommandLine;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.OperatorException;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.Lease;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * A cluster with TLS and access control, and three services under load. Each group has had a
 * switchover since the cluster's only backup, so the backup names the wrong holders.
 */
final class Deployment {
  static final Duration TTL = Duration.ofSeconds(10);

  /** Shortens the wait after a restore from a minute to one TTL. */
  static final String SHORT_WAIT = "--lease.max-ttl=" + TTL.toSeconds() + "s";

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** A slow machine can delay work. A stop shows as a failure or a new worker, however short. */
  private static final Duration MAX_GAP = TTL.dividedBy(2);

  final List<Service> services;
  final WebService web;

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final List<Machine> coordinators;
  private final Journal probes;
  private final Map<Service, Lease> leases = new LinkedHashMap<>();
  private final long settledMillis;

  Deployment(Testbed testbed, int size, String... flags) throws Exception {
    this.testbed = testbed;
    // Many JVMs start at once, which must not keep the coordinators from electing a leader.
    String[] allFlags =
        Stream.concat(Stream.of("--timing.election-timeout=1000ms..2000ms"), Stream.of(flags))
            .toArray(String[]::new);
    cluster = testbed.prepareCluster(ClusterPlan.of(size).withFlags(allFlags));
    coordinators = IntStream.range(0, size).mapToObj(i -> testbed.machine(cluster.id(i))).toList();
    MutualTls.require(testbed);
    cluster.startAll();
    Clients clients = testbed.closeAfterwards(new Clients());
    web = new WebService(testbed, clients);
    services =
        List.of(new SpringService(testbed, clients), web, new PostgresService(testbed, clients));
    probes = Journal.create(testbed.directory(), "probes");
    createGroupsAndAccounts();

    services.forEach(service -> service.members.forEach(service::start));
    services.forEach(this::awaitSettled);
    for (Service service : services) {
      service.startLoad();
    }
    baton("snapshot save " + file("prod.backup"));
    switchOver();
    members().forEach(member -> probe(clients, member, "/live", "/ready", "/healthy"));
    web.routers.forEach(router -> probe(clients, router, "/live", "/ready"));
    // The holder learns its peer list with a renewal.
    awaitWorkAfter(TTL.dividedBy(2));
    settledMillis = System.currentTimeMillis();
  }

  private void createGroupsAndAccounts() throws IOException, InterruptedException {
    for (Machine machine : Stream.concat(members().stream(), web.routers.stream()).toList()) {
      baton(
          "certs issue %s --host %s --to %s --ca %s"
              .formatted(
                  machine, machine.address(), Service.credentials(machine), file("baton-ca")));
    }
    cluster.awaitServing();
    var access = testbed.operator().access();
    List<String> groups = new ArrayList<>();
    for (Service service : services) {
      access.grant(
          Account.newBuilder()
              .setName(service.name + "-*")
              .setRole(AccessRole.ACCESS_ROLE_AGENT)
              .addGroups(service.name)
              .build());
      groups.add(
          "%sttl: %ds\non-coordinator-loss: hold-if-peers-agree\n"
              .formatted(service.groupFile(), TTL.toSeconds()));
    }
    Files.writeString(file("groups.yaml"), String.join("---\n", groups));
    baton("apply -f " + file("groups.yaml"));
  }

  private void probe(Clients clients, Machine machine, String... paths) {
    clients.repeat(
        Duration.ofSeconds(2),
        probes,
        machine.name(),
        () -> {
          for (String path : paths) {
            Clients.get(machine.address(), Service.HTTP_PORT, path);
          }
          probes.append(System.currentTimeMillis(), "probes passed");
        });
  }

  List<Machine> members() {
    return services.stream().flatMap(service -> service.members.stream()).toList();
  }

  /** Returns the member that held the lease when the group last settled. */
  Machine holder(Service service) {
    return testbed.machine(leases.get(service).getMember());
  }

  /**
   * Runs the CLI as the admin, and returns its output. It runs in this process, which saves a JVM.
   */
  String baton(String arguments) {
    Map<String, String> environment =
        testbed.shell().with(Credentials.VARIABLE, file("admin").toString()).environment();
    CommandLine result = CommandLine.run(environment, arguments.split(" ", -1));
    assertThat(result.status()).as("baton %s: %s", arguments, result.output()).isZero();
    return result.output();
  }

  private Path file(String name) {
    return testbed.directory().resolve(name);
  }

  // ------------------------------------------------------------------ faults

  FaultRepair cutOff(List<Machine> machines) {
    return FaultRepair.all(machines.stream().map(one -> one.partitionFrom(coordinators)).toList());
  }

  /** Cuts the power of all coordinators. The repair starts them from their disks. */
  FaultRepair powerOffCoordinators() {
    FaultRepair reconnect = FaultRepair.all(coordinators.stream().map(Machine::powerOff).toList());
    return FaultRepair.all(List.of(reconnect, cluster::startAll));
  }

  void eraseDisks() {
    coordinators.forEach(machine -> machine.run("find . -mindepth 1 -delete"));
  }

  /** Restores each coordinator's data directory from the backup, and starts nothing. */
  void restore() throws InterruptedException {
    for (int i = 0; i < cluster.size(); i++) {
      String keys = "coordinator-" + cluster.id(i);
      OperatorShell.at(cluster, i)
          .with("BATON_TLS_CA", keys + "/ca.crt")
          .with("BATON_TLS_CERT", keys + "/tls.crt")
          .with("BATON_TLS_KEY", keys + "/tls.key")
          .run("baton snapshot restore prod.backup --config baton.yaml --yes");
    }
  }

  /** Switches over in each group, and waits until the successors work. */
  void switchOver() {
    Map<Service, Machine> successors = new LinkedHashMap<>();
    services.forEach(service -> successors.put(service, service.other(holder(service))));
    successors.forEach((service, successor) -> service.group().switchoverTo(successor.name()));
    successors.forEach((service, successor) -> {
      awaitWork(service, successor, Duration.ZERO);
      awaitSettled(service);
      assertThat(holder(service)).as("the holder of " + service).isEqualTo(successor);
    });
  }

  // ------------------------------------------------------------------ checks

  static ConditionFactory eventually(String description) {
    System.out.println(Instant.now() + " waiting until " + description);
    return await(description)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptionsInstanceOf(OperatorException.class)
        .atMost(TIMEOUT);
  }

  /** Waits until one member holds the lease, and the other could take over. */
  void awaitSettled(Service service) {
    leases.put(
        service,
        eventually(service + " has a holder and a standby")
            .until(service::settledLease, Optional::isPresent)
            .orElseThrow());
  }

  /** Waits until all of the service's journals show the member's work, that long from now. */
  void awaitWork(Service service, Machine member, Duration after) {
    long from = System.currentTimeMillis() + after.toMillis();
    eventually(member + " works")
        .until(() -> service.journals.stream().allMatch(j -> j.hasWorkSince(from, member.name())));
  }

  private void awaitWorkAfter(Duration time) {
    awaitWork(web, holder(web), time);
    services.forEach(service -> awaitWork(service, holder(service), Duration.ZERO));
  }

  /**
   * Waits until the coordinators know the holders again, and asserts that each has its old epoch,
   * and that nothing was interrupted.
   */
  void assertResumed(String stage) {
    Map<Service, Lease> before = Map.copyOf(leases);
    for (Service service : services) {
      eventually("the coordinators know the holder of " + service)
          .until(() -> hasFailures() || service.settledLease().isPresent());
    }
    if (!hasFailures()) {
      services.forEach(this::awaitSettled);
      // A holder that can no longer rely on promises or renewals stops within one TTL.
      awaitWorkAfter(TTL);
    }
    assertUninterrupted(stage);
    for (Service service : services) {
      awaitSettled(service);
      assertThat(leases.get(service))
          .extracting(Lease::getMember, Lease::getEpoch)
          .containsExactly(before.get(service).getMember(), before.get(service).getEpoch());
    }
  }

  /** Asserts that no request, write or probe has failed, and no service has stopped, so far. */
  void assertUninterrupted(String stage) {
    System.out.println(Instant.now() + " " + stage);
    assertThat(
            journals()
                .flatMap(one -> one.interruptions(settledMillis, MAX_GAP.toMillis()).stream())
                .toList())
        .as("interruptions " + stage)
        .isEmpty();
    Lease lease = leases.get(web);
    String active = lease.getMember() + " ACTIVE epoch " + lease.getEpoch();
    assertThat(web.watchedStates().stream().dropWhile(state -> !state.equals(active)).toList())
        .as("the slot, as the released watcher has shown it")
        .containsOnly(active);
  }

  private boolean hasFailures() {
    return journals()
        .flatMap(one -> one.since(settledMillis).stream())
        .anyMatch(Journal.Entry::failed);
  }

  private Stream<Journal> journals() {
    return Stream.concat(
        services.stream().flatMap(one -> one.journals.stream()), Stream.of(probes));
  }

  /**
   * Asserts that the work has never overlapped, and that the holder has all acknowledged writes.
   */
  void assertSafe(Service service, Machine holder) throws Exception {
    service.work.assertNoOverlap();
    service.assertIntact(holder);
  }
}
