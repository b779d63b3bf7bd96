package io.baton.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.files.InvalidSettingsException;
import io.baton.tls.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigLoaderTest {
  /** A valid configuration. Each test changes one part of it. */
  private static final String VALID =
      """
      cluster: prod
      node: {id: n1, data-dir: /var/lib/baton}
      insecure: true
      coordinators:
        - {id: n1, api: 10.0.0.1:7000, http: 10.0.0.1:7001, raft: 10.0.0.1:7002}
        - {id: n2, api: 10.0.0.2:7000, http: 10.0.0.2:7001, raft: 10.0.0.2:7002}
        - id: n3
          api: {bind: "0.0.0.0:7000", advertise: "n3.example:7000"}
          http: 10.0.0.3:7001
          raft: 10.0.0.3:7002
          peers: {n1: "127.0.0.1:9001"}
      timing:
        election-timeout: 1s..2s
      lease:
        max-ttl: 30s
        default-ttl: 4s
      """;

  private static ConfigLoader.LoadedConfig load(
      String text, Map<String, String> environment, Map<String, String> flags)
      throws InvalidSettingsException {
    return ConfigLoader.load(TestSources.of(text, environment, flags, "some-host"));
  }

  private static List<String> problems(String text) {
    return problems(text, Map.of(), Map.of());
  }

  private static List<String> problems(
      String text, Map<String, String> environment, Map<String, String> flags) {
    try {
      return List.of("expected errors, but loaded " + load(text, environment, flags));
    } catch (InvalidSettingsException e) {
      return e.mistakes();
    }
  }

  @Test
  void requiresInsecureUnlessTlsIsFullyConfiguredAndRequired() throws InvalidSettingsException {
    String secured = VALID.replace("insecure: true", "tls: {ca: /a, cert: /b, key: /c}");

    assertThat(load(secured, Map.of(), Map.of()).config().isExposed()).isFalse();
    assertThat(problems(secured, Map.of(), Map.of("tls.mode", "prefer")))
        .anyMatch(problem -> problem.contains("not a loopback address"));
    assertThat(problems(VALID + "tls: {mode: require}"))
        .anyMatch(problem -> problem.contains("tls.cert: is not set"));
  }

  @Test
  void everyNewClusterThatRequiresTlsHasAnAdmin() throws InvalidSettingsException {
    String secured = VALID.replace("insecure: true", "tls: {ca: /a, cert: /b, key: /c}");

    assertThat(load(secured, Map.of(), Map.of()).config().bootstrapAdmin()).contains("admin");
    assertThat(load(secured, Map.of(), Map.of("bootstrap.admin", "ann")).config().bootstrapAdmin())
        .contains("ann");
    assertThat(load(VALID, Map.of(), Map.of()).config().bootstrapAdmin()).isEmpty();
  }

  @Test
  void aClusterCannotStartWithAccessControlUnlessItRequiresTls() {
    assertThat(problems(VALID + "bootstrap: {admin: admin}"))
        .anyMatch(problem -> problem.contains("bootstrap.admin: access control needs"));
  }

  @Test
  void readsAllSettingsFromTheFile() throws InvalidSettingsException {
    ServerConfig config = load(VALID, Map.of(), Map.of()).config();

    assertThat(config.cluster()).isEqualTo("prod");
    assertThat(config.node().id()).isEqualTo("n1");
    assertThat(config.node().dataDir()).hasToString("/var/lib/baton");
    assertThat(config.localEntry().raft().advertise()).hasToString("10.0.0.1:7002");
    assertThat(config.timing().electionMax()).isEqualTo(Duration.ofSeconds(2));
    assertThat(config.lease().maxTtl()).isEqualTo(Duration.ofSeconds(30));
    assertThat(config.isExposed()).isTrue();
    CoordinatorEntry n3 = config.coordinators().get(2);
    assertThat(n3.api().bind()).hasToString("0.0.0.0:7000");
    assertThat(n3.api().advertise()).hasToString("n3.example:7000");
    assertThat(n3.peers()).containsOnly(Map.entry("n1", new HostPort("127.0.0.1", 9001)));
  }

  @Test
  void precedenceIsFlagThenEnvironmentThenFileThenDefault() throws InvalidSettingsException {
    Map<String, String> environment =
        Map.of("BATON_NODE_ID", "n2", "BATON_NODE_DATA_DIR", "/env", "BATON_LEASE_MAX_TTL", "20s");
    ConfigLoader.LoadedConfig loaded = load(VALID, environment, Map.of("node.data-dir", "/flag"));

    assertThat(loaded.config().node().id()).isEqualTo("n2");
    assertThat(loaded.config().node().dataDir()).hasToString("/flag");
    assertThat(loaded.config().lease().maxTtl()).isEqualTo(Duration.ofSeconds(20));
    assertThat(loaded.effective())
        .contains(
            "node.id=n2 (environment BATON_NODE_ID)",
            "node.data-dir=/flag (flag --node.data-dir)",
            "lease.default-ttl=4s (baton.yaml:16:16)",
            "advanced.core-queue=20000 (default)",
            "coordinators=n1,n2,n3 (baton.yaml:5:3)");
  }

  @Test
  void theIdDefaultsToTheHostnameIfACoordinatorHasThatId() throws InvalidSettingsException {
    String text =
        VALID.replace("id: n1, data-dir", "data-dir").replace("id: n2,", "id: some-host,");

    assertThat(load(text, Map.of(), Map.of()).config().node().id()).isEqualTo("some-host");
  }

  @Test
  void theIdIsRequiredIfNoCoordinatorMatchesTheHostname() {
    assertThat(problems(VALID.replace("id: n1, data-dir", "data-dir")))
        .containsExactly(
            "baton.yaml: node.id: is not set (set it in the file, or with BATON_NODE_ID or"
                + " --node.id)");
  }

  @Test
  void theDataDirectoryHasNoDefault() {
    assertThat(problems(VALID.replace(", data-dir: /var/lib/baton", "")))
        .containsExactly(
            "baton.yaml: node.data-dir: is not set (set it in the file, or with BATON_NODE_DATA_DIR"
                + " or --node.data-dir)");
  }

  @Test
  void variablesAreExpandedWithTheirDefaults() throws InvalidSettingsException {
    String text = VALID.replace("/var/lib/baton", "\"${BASE:-/srv}/${NAME}\"");

    assertThat(load(text, Map.of("NAME", "x"), Map.of()).config().node().dataDir())
        .hasToString("/srv/x");
    assertThat(problems(text))
        .containsExactly(
            "baton.yaml:2:26: node.data-dir: ${NAME} is not set in the environment and has no"
                + " default (${NAME:-…})");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cluster: prod        | cluster: Prod!       | baton.yaml:1:10: cluster: 'Prod!' is not a valid name
          data-dir: /var       | data-dri: /var       | baton.yaml:2:16: unknown key 'node.data-dri' (did you mean 'node.data-dir'?)
          insecure: true       | insecure: perhaps    | baton.yaml:3:11: insecure: 'perhaps' is neither true nor false
          insecure: true       | insecure: false      | baton.yaml:5:19: coordinators.api: 10.0.0.1:7000 is not a loopback address
          api: 10.0.0.2:7000   | api: 10.0.0.2        | baton.yaml:6:19: coordinators.api: '10.0.0.2' is not host:port
          api: 10.0.0.2:7000   | api: a_b:7000         | baton.yaml:6:19: coordinators.api: 'a_b:7000' has an underscore
          api: 10.0.0.2:7000   | api: 10.0.0.2:0      | baton.yaml:6:19: coordinators.api: '10.0.0.2:0' needs a fixed port, so that other nodes can connect to it
          api: 10.0.0.2:7000   | api: 0.0.0.0:7000    | baton.yaml:6:19: coordinators.api: other nodes cannot connect to the wildcard address 0.0.0.0:7000
          api: 10.0.0.2:7000   | api: 10.0.0.1:7000   | baton.yaml:6:19: coordinators.api: 10.0.0.1:7000 is already in use (baton.yaml:5:19)
          id: n2               | id: n1               | baton.yaml:6:10: coordinators: id 'n1' is already in use (baton.yaml:5:10)
          raft: 10.0.0.2:7002  | rafft: 10.0.0.2:7002 | baton.yaml:6:55: unknown key 'coordinators.rafft' (did you mean 'coordinators.raft'?)
          peers: {n1           | peers: {n4           | baton.yaml:11:12: coordinators.peers: unknown coordinator 'n4' (did you mean 'n1'?)
          node: {id: n1        | node: {id: n9        | baton.yaml:2:12: node.id: 'n9' is not one of the coordinators [n1, n2, n3]
          election-timeout: 1s | election-timeout: 1  | baton.yaml:13:21: timing.election-timeout: '1' has no unit: write 1s or 1ms
          timeout: 1s..2s      | timeout: 1s          | baton.yaml:13:21: timing.election-timeout: '1s' is not a range
          1s..2s               | 1s..1s               | baton.yaml:13:21: timing.election-timeout: the maximum must be at least 1.5 times the minimum
          1s..2s               | 10ms..2s             | baton.yaml:13:21: timing.election-timeout must be between 100ms and 30s
          default-ttl: 4s      | default-ttl: soon    | baton.yaml:16:16: lease.default-ttl: 'soon' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h
          default-ttl: 4s      | default-ttl: 500ms   | baton.yaml:16:16: lease.default-ttl (500ms) must be at least 1s
          default-ttl: 4s      | default-ttl: 2m      | baton.yaml:16:16: lease.default-ttl (2m) must be at most lease.max-ttl (30s) (lease.max-ttl: baton.yaml:15:12)
          default-ttl: 4s      | max-ttl: 4s          | baton.yaml:16:3: lease: 'max-ttl' is given twice
          timing:              | timming:             | baton.yaml:12:1: unknown key 'timming' (did you mean 'timing'?)
          """)
  void reportsAnErrorWithItsLocation(String good, String bad, String expected) {
    List<String> problems = problems(VALID.replace(good, bad));

    assertThat(problems).anySatisfy(p -> assertThat(p).startsWith(expected));
  }

  @Test
  void acceptsAlternativeSpellingsOfKeysAndValues() throws InvalidSettingsException {
    String text =
        VALID
            .replace("data-dir", "dataDir")
            .replace("insecure: true", "Insecure: Yes\nadvanced.disk_floor: 32 MiB")
            .replace("default-ttl: 4s", "DEFAULT_TTL: 4 sec");
    ServerConfig config = load(text, Map.of(), Map.of()).config();

    assertThat(config.node().dataDir()).hasToString("/var/lib/baton");
    assertThat(config.advanced().disk().floorBytes()).isEqualTo(32L << 20);
    assertThat(config.lease().defaultTtl()).isEqualTo(Duration.ofSeconds(4));
  }

  @Test
  void rejectsAKeyThatIsGivenInItsSectionAndInDottedForm() {
    assertThat(problems(VALID + "node.id: n2\n"))
        .containsExactly("baton.yaml:17:1: node.id: is given twice");
  }

  @Test
  void usesTheDefaultForAnEmptyOrNullValue() throws InvalidSettingsException {
    String text = VALID.replace("default-ttl: 4s", "default-ttl:").replace("1s..2s", "null");
    ServerConfig config = load(text, Map.of(), Map.of()).config();

    assertThat(config.lease().defaultTtl()).isEqualTo(Duration.ofSeconds(5));
    assertThat(config.timing().electionMin()).isEqualTo(Duration.ofMillis(300));
    assertThat(problems(VALID.replace("cluster: prod", "cluster:")))
        .containsExactly(
            "baton.yaml: cluster: is not set (set it in the file, or with BATON_CLUSTER or"
                + " --cluster)");
  }

  @Test
  void warnsAboutUnknownEnvironmentVariables() throws InvalidSettingsException {
    Map<String, String> environment =
        Map.of(
            "BATON_DATA_DIR", "/x",
            "BATON_LEASE_MAXTTL", "9s",
            "BATON_HEAP", "1g",
            "BATON_ENDPOINTS", "h:1",
            "BATON_SERVICE_HOST", "10.0.0.1",
            "BATON_PORT_7000_TCP_PORT", "7000");

    assertThat(load(VALID, environment, Map.of()).warnings())
        .containsExactly(
            "environment BATON_DATA_DIR: unknown setting, ignored (did you mean"
                + " 'BATON_NODE_DATA_DIR'?)",
            "environment BATON_LEASE_MAXTTL: unknown setting, ignored (did you mean"
                + " 'BATON_LEASE_MAX_TTL'?)");
  }

  @Test
  void reportsAllErrorsAtOnce() {
    String text =
        VALID
            .replace("cluster: prod", "cluster: ''")
            .replace("4s", "x")
            .replace("insecure: true", "insecure: maybe");

    assertThat(problems(text, Map.of("BATON_LEASE_MAX_TTL", "long"), Map.of("nod.id", "n1")))
        .hasSize(5)
        .anySatisfy(p -> assertThat(p).startsWith("environment BATON_LEASE_MAX_TTL: lease.max-ttl"))
        .contains("flag --nod.id: unknown flag (did you mean 'node.id'?)");
  }

  @Test
  void reportsOnlyTheSyntaxErrorForInvalidYaml() {
    assertThat(problems("cluster: prod\nnode: {id: n1\n"))
        .singleElement()
        .satisfies(p -> assertThat(p).startsWith("baton.yaml:3:1: "));
    assertThat(problems("")).isNotEmpty();
    assertThat(problems("- a\n- b\n"))
        .anySatisfy(p -> assertThat(p).startsWith("baton.yaml:1:1: the file: expected keys"));
  }

  @Test
  void everyKeyHasADistinctEnvironmentVariable() {
    assertThat(ConfigKey.NODE_DATA_DIR.environmentVariable()).isEqualTo("BATON_NODE_DATA_DIR");
    assertThat(Arrays.stream(ConfigKey.values()).map(ConfigKey::environmentVariable).distinct())
        .hasSize(ConfigKey.values().length);
  }

  @Test
  void warnsIfARelativePathFallsBackToTheWorkingDirectory() throws InvalidSettingsException {
    DataPath.BaseDirectories dataInWorkingDirectory =
        new DataPath.BaseDirectories(
            Path.of("/home/baton"),
            Path.of("/etc/baton"),
            Path.of("/run"),
            Path.of("/run/data")::equals);
    String text = VALID + "backup: {dir: data}\ntls: {ca: ca.crt, cert: tls.crt, key: tls.key}";

    ConfigLoader.LoadedConfig loaded =
        ConfigLoader.load(
            new ConfigSources(
                "baton.yaml", text, Map.of(), Map.of(), "n1", dataInWorkingDirectory));

    assertThat(loaded.config().tls().orElseThrow().toString()).contains("/etc/baton/ca.crt");
    assertThat(loaded.config().backup().directory()).hasToString("/run/data");
    assertThat(loaded.warnings())
        .singleElement()
        .asString()
        .startsWith("backup.dir: 'data' resolves to /etc/baton/data, but");
  }

  @Test
  void distinguishesAConfiguredNumberOfKeptEntriesFromTheEqualDefault()
      throws InvalidSettingsException {
    ServerConfig unset = load(VALID, Map.of(), Map.of()).config();
    ServerConfig set = load(VALID + "advanced: {kept-entries: 20000}", Map.of(), Map.of()).config();

    assertThat(unset.advanced().snapshots().keptEntriesConfigured()).isFalse();
    assertThat(set.advanced().snapshots().keptEntriesConfigured()).isTrue();
  }
}
