package io.baton.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.files.InvalidSettingsException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Loads the configurations that the installer and the Helm chart of 0.6.0 have written. An upgrade
 * leaves those files as they are.
 */
final class InstalledConfigTest {
  private static final String BY_INSTALLER =
      """
      # You can edit this file, and restart the coordinator. A renewal does not change it.
      cluster: "prod"
      node:
        id: "n1"
        data-dir: /var/lib/baton
      tls:
        ca: /etc/baton/tls/ca.crt
        cert: /etc/baton/tls/tls.crt
        key: /etc/baton/tls/tls.key
      backup:
        dir: /var/backups/baton
      # After the first start, the replicated membership applies.
      coordinators:
        - id: "n1"
          api: {bind: "0.0.0.0:7000", advertise: "n1.example:7000"}
          http: {bind: "0.0.0.0:7001", advertise: "n1.example:7001"}
          raft: {bind: "0.0.0.0:7002", advertise: "n1.example:7002"}
        - id: "n2"
          api: "192.0.2.2:7000"
          http: "192.0.2.2:7001"
          raft: "192.0.2.2:7002"
      # Only a new cluster reads this setting.
      bootstrap:
        admin: admin
      """;

  private static final String BY_CHART =
      """
      backup:
        dir: /var/backups/baton
        interval: 1h
        keep: 48
      cluster: prod
      node:
        auto-rejoin: true
        data-dir: /var/lib/baton
      tls:
        ca: /etc/baton/tls/ca.crt
        cert: /etc/baton/tls/tls.crt
        key: /etc/baton/tls/tls.key
      coordinators:
        - id: baton-0
          api: {bind: "0.0.0.0:7000", advertise: "baton-0.baton.baton.svc:7000"}
          http: {bind: "0.0.0.0:7001", advertise: "baton-0.baton.baton.svc:7001"}
          raft: {bind: "0.0.0.0:7002", advertise: "baton-0.baton.baton.svc:7002"}
        - id: baton-1
          api: {bind: "0.0.0.0:7000", advertise: "baton-1.baton.baton.svc:7000"}
          http: {bind: "0.0.0.0:7001", advertise: "baton-1.baton.baton.svc:7001"}
          raft: {bind: "0.0.0.0:7002", advertise: "baton-1.baton.baton.svc:7002"}
      """;

  private static ServerConfig load(String text, Map<String, String> environment)
      throws InvalidSettingsException {
    ConfigLoader.LoadedConfig loaded =
        ConfigLoader.load(TestSources.of(text, environment, Map.of(), "some-host"));
    assertThat(loaded.warnings()).isEmpty();
    return loaded.config();
  }

  @Test
  void theInstallersConfigurationLoads() throws InvalidSettingsException {
    ServerConfig config = load(BY_INSTALLER, Map.of());

    assertThat(config.node())
        .isEqualTo(new NodeConfig("n1", Path.of("/var/lib/baton"), false, false, true));
    assertThat(config.bootstrapAdmin()).contains("admin");
    assertThat(config.backup().directory()).hasToString("/var/backups/baton");
  }

  @Test
  void theChartsConfigurationLoadsWithTheEnvironmentOfItsPods() throws InvalidSettingsException {
    ServerConfig config =
        load(
            BY_CHART,
            Map.of(
                "BATON_NODE_ID", "baton-1",
                "BATON_HEAP", "256m",
                "BATON_JAVA_OPTS", "",
                "BATON_ENDPOINTS", "baton-0.baton.baton.svc:7000",
                "BATON_CREDENTIALS", "/etc/baton/tls"));

    assertThat(config.node())
        .isEqualTo(new NodeConfig("baton-1", Path.of("/var/lib/baton"), true, false, true));
    assertThat(config.backup().directory()).hasToString("/var/backups/baton");
  }

  @Test
  void aRemovedKeyThatAnOperatorHasAddedIsUnknown() {
    String edited = BY_INSTALLER.replace("node:\n", "node:\n  strict-status: true\n");

    assertThatThrownBy(() -> load(edited, Map.of()))
        .isInstanceOfSatisfying(
            InvalidSettingsException.class,
            e ->
                assertThat(e.mistakes())
                    .singleElement()
                    .asString()
                    .contains("strict-status", "unknown key"));
  }
}
