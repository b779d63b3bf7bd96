package io.baton.coordinator.config;

import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.Located;
import io.baton.files.Mistakes;
import io.baton.files.Spelling;
import io.baton.files.YamlFile;
import io.baton.tls.CoordinatorAddresses;
import io.baton.tls.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads the list of coordinators from the configuration file. */
final class CoordinatorListReader {
  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|[A-Za-z0-9.-]+):[0-9]{1,5}");
  private static final List<String> KEYS = List.of("id", "api", "http", "raft", "peers");
  private static final List<String> ENDPOINT_KEYS = List.of("bind", "advertise");
  private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

  private final YamlFile file;
  private final Mistakes mistakes;
  private final Map<String, String> origins;
  private final Map<String, String> claimed = new LinkedHashMap<>();

  /**
   * Creates a reader that records the file position of each coordinator's ports in {@code origins}.
   */
  CoordinatorListReader(YamlFile file, Mistakes mistakes, Map<String, String> origins) {
    this.file = file;
    this.mistakes = mistakes;
    this.origins = origins;
  }

  /** Returns the key under which the origin of a coordinator's port is recorded. */
  static String originKey(String id, String port) {
    return ConfigKey.COORDINATORS + "." + id + "." + port;
  }

  List<CoordinatorEntry> read(Node node) {
    List<CoordinatorEntry> entries = new ArrayList<>();
    for (Node item : file.list(ConfigKey.COORDINATORS, node)) {
      entry(item).ifPresent(entries::add);
    }
    if (entries.isEmpty() && mistakes.none()) {
      mistakes.add(file.at(node), "coordinators: the list is empty");
    }
    for (CoordinatorEntry entry : entries) {
      checkPeers(entry, entries.stream().map(CoordinatorEntry::id).toList());
    }
    return entries;
  }

  private Optional<CoordinatorEntry> entry(Node item) {
    Map<String, YamlFile.Entry> values =
        file.settings(ConfigKey.COORDINATORS, item, ConfigKey.COORDINATORS + ".", KEYS);
    Optional<String> id = id(item, values.get("id"));
    String name = id.orElse("?");
    Optional<ListenerAddress> api = endpoint(item, name, "api", values);
    Optional<ListenerAddress> http = endpoint(item, name, "http", values);
    Optional<ListenerAddress> raft = endpoint(item, name, "raft", values);
    Map<String, HostPort> peers = peers(name, values.get("peers"));
    return id.isPresent() && api.isPresent() && http.isPresent() && raft.isPresent()
        ? Optional.of(new CoordinatorEntry(name, api.get(), http.get(), raft.get(), peers))
        : Optional.empty();
  }

  private Optional<String> id(Node item, YamlFile.@Nullable Entry value) {
    if (value == null) {
      mistakes.add(file.at(item), "coordinators: 'id' is missing");
      return Optional.empty();
    }
    Optional<Located> text = file.scalar("coordinators.id", value.node());
    return text.flatMap(id -> mistakes.parse("coordinators.id", id, CoordinatorListReader::name))
        .filter(id -> claim(id, "coordinators: id '" + id + "'", text.orElseThrow().origin()));
  }

  private static String name(String id) {
    if (!StateLimits.isName(id)) {
      throw new IllegalArgumentException(
          "'" + id + "' is not a valid name: " + StateLimits.NAME_RULE);
    }
    return id;
  }

  private boolean claim(String uniqueValue, String message, String origin) {
    String firstOrigin = claimed.putIfAbsent(uniqueValue, origin);
    if (firstOrigin != null) {
      mistakes.add(origin, message + " is already in use (" + firstOrigin + ")");
    }
    return firstOrigin == null;
  }

  private Optional<ListenerAddress> endpoint(
      Node item, String id, String port, Map<String, YamlFile.Entry> values) {
    String path = ConfigKey.COORDINATORS + "." + port;
    YamlFile.Entry value = values.get(port);
    if (value == null) {
      mistakes.add(file.at(item), path + ": is missing (host:port) for coordinator " + id);
      return Optional.empty();
    }
    origins.put(originKey(id, port), file.at(value.node()));
    Optional<ListenerAddress> endpoint =
        YamlFile.isScalar(value.node())
            ? address(path, value.node()).map(a -> new ListenerAddress(a, a))
            : longForm(path, value.node());
    return endpoint.filter(e -> checkAdvertised(path, e, file.at(value.node())));
  }

  private Optional<ListenerAddress> longForm(String path, Node node) {
    Map<String, YamlFile.Entry> values = file.settings(path, node, path + ".", ENDPOINT_KEYS);
    YamlFile.Entry bind = values.get("bind");
    if (bind == null) {
      mistakes.add(file.at(node), path + ".bind: is missing (host:port)");
      return Optional.empty();
    }
    YamlFile.Entry advertise = values.getOrDefault("advertise", bind);
    Optional<HostPort> bindAddress = address(path + ".bind", bind.node());
    Optional<HostPort> advertisedAddress = address(path + ".advertise", advertise.node());
    return bindAddress.isPresent() && advertisedAddress.isPresent()
        ? Optional.of(new ListenerAddress(bindAddress.get(), advertisedAddress.get()))
        : Optional.empty();
  }

  private boolean checkAdvertised(String path, ListenerAddress endpoint, String origin) {
    if (WILDCARDS.contains(endpoint.advertise().host())) {
      mistakes.add(
          origin,
          path
              + ": other nodes cannot connect to the wildcard address "
              + endpoint.advertise()
              + "; write {bind: …, advertise: host:port}");
      return false;
    }
    String address = endpoint.advertise().toString();
    return claim(address, path + ": " + address, origin);
  }

  private Optional<HostPort> address(String path, Node node) {
    return file.scalar(path, node)
        .flatMap(text -> mistakes.parse(path, text, CoordinatorListReader::fixedPort));
  }

  private static HostPort fixedPort(String text) {
    HostPort.rejectUserInfo(text);
    CoordinatorAddresses.rejectUnderscore(text);
    if (!ADDRESS.matcher(text).matches()) {
      throw new IllegalArgumentException("'" + text + "' is not host:port");
    }
    if (text.matches(".*:0+")) {
      throw new IllegalArgumentException(
          "'" + text + "' needs a fixed port, so that other nodes can connect to it");
    }
    return HostPort.parse(text);
  }

  private Map<String, HostPort> peers(String id, YamlFile.@Nullable Entry value) {
    Map<String, HostPort> peers = new LinkedHashMap<>();
    if (value != null) {
      origins.put(originKey(id, "peers"), file.at(value.node()));
      String path = ConfigKey.COORDINATORS + ".peers";
      file.entries(path, value.node())
          .forEach((peer, entry) ->
              address(path + "." + peer, entry.node()).ifPresent(a -> peers.put(peer, a)));
    }
    return peers;
  }

  private void checkPeers(CoordinatorEntry entry, List<String> ids) {
    for (String peer : entry.peers().keySet()) {
      if (!ids.contains(peer)) {
        mistakes.add(
            origins.getOrDefault(originKey(entry.id(), "peers"), ""),
            "coordinators.peers: unknown coordinator '"
                + peer
                + "'"
                + Spelling.suggestion(peer, ids));
      }
    }
  }
}
