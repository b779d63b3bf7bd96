package io.baton.jepsen.replication;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A PostgreSQL cluster under Patroni, with the same TTL, renewal interval and lag limit as Baton.
 */
final class PatroniManager implements FailoverManager {
  private static final int API_PORT = 8008;
  private static final String FILE = "patroni.yaml";

  /** All standbys are synchronous, as they are under Baton. */
  private static final String CLUSTER_SETTINGS =
      """
      bootstrap:
        initdb: [{wal-segsize: "1"}, {auth-host: scram-sha-256}, {auth-local: trust}]
        pg_hba: %s
        dcs:
          ttl: %d
          loop_wait: %d
          retry_timeout: 3
          maximum_lag_on_failover: %d
          failsafe_mode: true
          synchronous_mode: %b
          synchronous_node_count: %d
          postgresql: {use_pg_rewind: true, use_slots: true, parameters: %s}
      """;

  private static final String NODE_SETTINGS =
      """
      scope: %1$s
      name: %2$s
      etcd3: {host: "%3$s"}
      restapi: {listen: "%4$s", connect_address: "%4$s"}
      watchdog: {mode: "off"}
      postgresql:
        listen: "%5$s"
        connect_address: "%5$s"
        bin_dir: %6$s
        data_dir: %7$s/data
        parameters: {unix_socket_directories: %7$s}
        use_unix_socket: true
        basebackup: {checkpoint: fast}
        remove_data_directory_on_rewind_failure: true
        remove_data_directory_on_diverged_timelines: true
        authentication:
          superuser: {username: postgres, password: %8$s}
          replication: {username: postgres, password: %8$s}
      """;

  private final Configuration configuration;
  private final List<Machine> machines;
  private final Machine etcd;

  PatroniManager(Testbed testbed, String name, Configuration configuration, List<Machine> machines)
      throws IOException {
    this.configuration = configuration;
    this.machines = machines;
    this.etcd = testbed.etcd();
    String shared =
        CLUSTER_SETTINGS.formatted(
            new Gson().toJson(Postgres.ACCESS_RULES),
            TTL.toSeconds(),
            RENEWAL_INTERVAL.toSeconds(),
            MAX_LAG_BYTES,
            configuration.synchronous(),
            machines.size() - 1,
            new Gson().toJson(Postgres.SETTINGS));
    for (Machine machine : machines) {
      String own =
          NODE_SETTINGS.formatted(
              name,
              machine.name(),
              etcd.address() + ":" + Testbed.ETCD_PORT,
              machine.address() + ":" + API_PORT,
              machine.address() + ":" + Postgres.PORT,
              Postgres.PROGRAMS,
              machine.directory(),
              Database.PASSWORD);
      machine.write(FILE, shared + own);
    }
  }

  @Override
  public void start(Machine machine) {
    machine.boot(List.of("patroni", FILE), Map.of());
  }

  @Override
  public Optional<String> settledPrimary() throws IOException {
    String replicaRole = configuration.synchronous() ? "sync_standby" : "replica";
    Optional<String> primary = Optional.empty();
    int replicas = 0;
    for (JsonElement element :
        JsonParser.parseString(explain()).getAsJsonObject().getAsJsonArray("members")) {
      JsonObject member = element.getAsJsonObject();
      String role = member.get("role").getAsString();
      if (!Set.of("running", "streaming").contains(member.get("state").getAsString())) {
        return Optional.empty();
      } else if (role.equals("leader")) {
        primary = Optional.of(member.get("name").getAsString());
      } else if (role.equals(replicaRole)) {
        replicas++;
      }
    }
    return replicas == machines.size() - 1 ? primary : Optional.empty();
  }

  @Override
  public String switchover(Machine from, Machine to) throws IOException {
    HttpURLConnection request = open(from, "/switchover");
    request.setDoOutput(true);
    try (var body = request.getOutputStream()) {
      String json = new Gson().toJson(Map.of("leader", from.name(), "candidate", to.name()));
      body.write(json.getBytes(StandardCharsets.UTF_8));
    }
    try (var body =
        request.getResponseCode() < 400 ? request.getInputStream() : request.getErrorStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public List<String> coordinatorAddresses() {
    return List.of(etcd.address());
  }

  @Override
  public String explain() throws IOException {
    Machine machine =
        machines.stream().filter(Machine::isRunning).findFirst().orElse(machines.get(0));
    try (var body = open(machine, "/cluster").getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static HttpURLConnection open(Machine machine, String path) throws IOException {
    URI uri = URI.create("http://" + machine.address() + ":" + API_PORT + path);
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    request.setConnectTimeout(5_000);
    request.setReadTimeout(60_000);
    return request;
  }
}
