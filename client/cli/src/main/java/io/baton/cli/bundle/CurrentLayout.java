package io.baton.cli.bundle;

import io.baton.tls.CredentialDirectory;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The one layout in a CA directory, from which all bundles get their coordinators and endpoints.
 */
public record CurrentLayout(CaDirectory ca) {
  private static final String FILE = "layout.yaml";

  /** Returns the layout, or empty if the CA has issued no coordinator's bundle. */
  public Optional<ClusterLayout> read() throws IOException {
    Path file = ca.path().resolve(FILE);
    return Files.exists(file) ? Optional.of(LayoutText.read(file).parse()) : fromRecords();
  }

  /** Sets the layout and the endpoints of all later bundles. */
  public void write(ClusterLayout layout) throws IOException {
    PrivateFile.write(
        ca.path().resolve(FILE), "# Change this file with: baton bundle layout\n" + layout.text());
    ca.setEndpoints(layout.endpoints());
  }

  /**
   * Returns a coordinator's record for the current layout. One that is not in the layout keeps its
   * configuration, because it may be about to be added.
   */
  Issuance update(Issuance recorded) throws IOException {
    return read()
        .filter(layout -> layout.cluster().equals(recorded.cluster()))
        .flatMap(
            layout -> layout.named(recorded.name()).map(own -> Issuance.ofCoordinator(layout, own)))
        .orElse(recorded);
  }

  /**
   * Release 0.4.0 kept only the endpoints up to date, and in each record the layout of its day. The
   * records therefore supply the coordinator behind each endpoint. If the endpoints were edited,
   * the coordinators with a record are the layout.
   */
  private Optional<ClusterLayout> fromRecords() throws IOException {
    Map<String, CoordinatorHost> known = new HashMap<>();
    Map<String, CoordinatorHost> issued = new LinkedHashMap<>();
    Set<String> clusters = new HashSet<>();
    boolean hasAdmin = false;
    for (Issuance each : ca.records()) {
      if (each.form() == Issuance.Form.COORDINATOR) {
        ClusterLayout then =
            new LayoutText(ca.recordFile(each).toString(), each.configuration()).parse();
        then.coordinators().forEach(host -> known.put(host.api().toString(), host));
        then.named(each.name()).ifPresent(own -> issued.put(own.api().toString(), own));
        clusters.add(then.cluster());
        hasAdmin |= then.hasAdmin();
      }
    }
    if (clusters.size() != 1) {
      return Optional.empty();
    }
    known.putAll(issued);
    List<String> endpoints =
        List.of(CredentialDirectory.endpoints(ca.path()).orElse("").split(",", -1));
    List<CoordinatorHost> hosts =
        known.keySet().containsAll(endpoints)
            ? endpoints.stream().map(each -> Objects.requireNonNull(known.get(each))).toList()
            : List.copyOf(issued.values());
    return Optional.of(new ClusterLayout(clusters.iterator().next(), hosts, hasAdmin));
  }
}
