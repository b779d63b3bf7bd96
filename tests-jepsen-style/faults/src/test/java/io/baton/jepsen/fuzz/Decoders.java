package io.baton.jepsen.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.agent.internal.watch.AgentTargets;
import io.baton.cli.spec.SpecFile;
import io.baton.cli.text.TimeArgument;
import io.baton.coordinator.codec.CorruptDataException;
import io.baton.coordinator.codec.EntityCodec;
import io.baton.coordinator.codec.HistoryCodec;
import io.baton.coordinator.codec.LogCodec;
import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.ConfigSources;
import io.baton.coordinator.config.DataPath;
import io.baton.coordinator.disk.DiskTargets;
import io.baton.coordinator.raft.RaftTargets;
import io.baton.coordinator.rpc.query.RpcTargets;
import io.baton.coordinator.state.spec.CheckTarget;
import io.baton.coordinator.storage.StorageTargets;
import io.baton.disk.v1.EntityImage;
import io.baton.disk.v1.EventImage;
import io.baton.disk.v1.LogEntry;
import io.baton.fence.EpochHeader;
import io.baton.files.InvalidSettingsException;
import io.baton.files.Quantities;
import io.baton.files.YamlText;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lists the fuzz targets for all decoders, each with the exception that it documents for invalid
 * input. Targets for decoders that are not public are defined in the decoders' packages.
 */
final class Decoders {
  private static final Map<String, String> ENVIRONMENT = Map.of("A", "5s");
  private static final String CONFIG =
      """
      cluster: trials
      node: {id: n1, data-dir: "~/data"}
      insecure: false
      tls: {ca: ca.crt, cert: ~/tls.crt, key: /tls.key, mode: prefer}
      backup: {dir: backups, interval: 1h, keep: 3}
      limits: {rate: 1000}
      timing: {election-timeout: 300ms..600ms}
      lease: &a
        max-ttl: 60s
        default-ttl: ${A:-3s}
      advanced: {snapshot-entries: 1000, snapshot-interval: 10m, segment-size: 8MB}
      coordinators:
        - id: n1
          api: {bind: "127.0.0.1:7000", advertise: "n1:7000"}
          http: "[::1]:7001"
          raft: localhost:7002
      """;
  private static final String[] SPECS = {
    """
    group: orders
    ttl: ${A}
    failover: automatic
    flap-budget: 3
    max-lag: any
    on-coordinator-loss: stop
    ---
    - &a {group: gateways, mode: n-active, slots: 2, spread: host}
    - {<<: *a, group: "others"}
    """,
    """
    group: reports
    mode: sharded
    slots: 64
    history: 720h
    zones: [berlin, paris]
    members: &a
      reports-1: {priority: 10, weight: 3}
    """,
    """
    group: checked
    checks:
      web: &a {http: "http://127.0.0.1:8080/health", interval: 2s, fall: 3}
      database: {tcp: "[::1]:5432"}
      rpc: {grpc: "localhost:50051", service: reports}
      space: {disk: /var/lib, min-free: 2GB}
      script: {command: [check, --quick]}
    """
  };

  private Decoders() {}

  static List<FuzzTarget> all() {
    return Stream.of(
            storedDataTargets(),
            fileTargets(),
            valueTargets(),
            SecurityTargets.all(),
            RpcTargets.all(),
            AgentTargets.all(),
            DiskTargets.all(),
            RaftTargets.all(),
            StorageTargets.all())
        .flatMap(List::stream)
        .toList();
  }

  private static List<FuzzTarget> storedDataTargets() {
    return Stream.of(
            FuzzTarget.ofBytes(
                "LogCodec", m -> m.message(LogEntry.getDefaultInstance()), LogCodec::decode),
            FuzzTarget.ofBytes(
                "EntityCodec",
                m -> m.message(EntityImage.getDefaultInstance()),
                EntityCodec::decode),
            FuzzTarget.ofBytes(
                "HistoryCodec",
                m -> m.message(EventImage.getDefaultInstance()),
                HistoryCodec::decode))
        .map(target -> target.rejectingWith(CorruptDataException.class).withWeight(50))
        .toList();
  }

  private static List<FuzzTarget> fileTargets() {
    return Stream.of(
            FuzzTarget.ofBytes("ConfigLoader", m -> m.text(CONFIG), Decoders::loadConfiguration),
            FuzzTarget.ofBytes(
                "SpecFile",
                m -> m.text(SPECS),
                bytes -> SpecFile.read("f", YamlText.decode("f", bytes), ENVIRONMENT)))
        .map(target -> target.rejectingWith(InvalidSettingsException.class).withWeight(6))
        .toList();
  }

  private static void loadConfiguration(byte[] bytes) throws InvalidSettingsException {
    Path nowhere = Path.of("/nowhere");
    var places = new DataPath.BaseDirectories(nowhere, nowhere, nowhere, directory -> false);
    ConfigLoader.load(
        new ConfigSources(
            "baton.yaml", YamlText.decode("f", bytes), ENVIRONMENT, Map.of(), "n1", places));
  }

  private static List<FuzzTarget> valueTargets() {
    return List.of(
        valueTarget(
            "Quantities", Quantities::duration, "500ms", "1.5 h", "1m30s", "PT1.5S", "P1DT2H"),
        valueTarget("Quantities", Quantities::bytes, "64KB", "1.5 GiB"),
        valueTarget("Quantities", Quantities::wholeNumber, "10_000", "1e+04", "-5.0", "1,000"),
        valueTarget(
            "Moment",
            text -> TimeArgument.parse(text, Instant.EPOCH),
            "30m",
            "8:15",
            "2026-11-21T08:06:57.980Z"),
        valueTarget("EpochHeader", text -> EpochHeader.epochOf("jobs", text), "mail=3, jobs=17"),
        FuzzTarget.ofBytes(
                "YamlText",
                m -> m.text("\ufeffcaf\u00e9: 1", "a\0:\0"),
                bytes -> YamlText.decode("f", bytes))
            .rejectingWith(InvalidSettingsException.class),
        FuzzTarget.of(
            "CheckTarget",
            m -> m.text("https://a.b-c.test:80/d?e=%20", "[1:2::3]:80", "127.0.0.1:80"),
            bytes -> {
              String text = new String(bytes, UTF_8);
              return CheckTarget.isUrl(text)
                  || CheckTarget.isGrpcAddress(text)
                  || CheckTarget.isAddress(text);
            }));
  }

  private static FuzzTarget valueTarget(
      String name, FuzzTarget.Decoder<String> decoder, String... samples) {
    return FuzzTarget.ofText(name, decoder, samples).rejectingWith(IllegalArgumentException.class);
  }
}
