package io.baton.cli.reference;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Generates the tables of {@code metrics.md} from the code that registers the metrics. */
final class MetricsPage {
  private static final List<String> MODULES =
      List.of("coordinator/server", "common/http", "client/agent", "client/sidecar");

  /** A table of the page, with a pattern for the names after {@code baton_}. */
  private record Section(String name, String pattern) {}

  /** A metric belongs to the first section that matches. */
  private static final List<Section> SECTIONS =
      List.of(
          new Section("member", "(agent|run)_.*"),
          new Section("proxy", "proxy_.*"),
          new Section("router", "lb_.*"),
          new Section("process", "(build|certificate|ca)_.*"),
          new Section("job", ".*job.*"),
          new Section("replication", "group_.*(sync|following|_lag|replication).*"),
          new Section("group", "group.*|members|active_slots|handovers_waiting"),
          new Section("failover", "(failover|planned|stops|handovers).*"),
          new Section("coordinator", ".*"));

  private MetricsPage() {}

  static String render(String page) {
    List<MetricCalls.Metric> metrics =
        MODULES.stream()
            .flatMap(module ->
                Repository.files(Repository.ROOT.resolve(module + "/src/main"), ".java").stream())
            .filter(file -> Repository.read(file).contains("\"baton_"))
            .flatMap(file -> MetricCalls.in(JavaSource.parse(file)).stream())
            .distinct()
            .sorted(Comparator.comparing(MetricCalls.Metric::name))
            .toList();
    return GeneratedRegions.fill(
        page,
        section -> table(metrics.stream().filter(metric -> sectionOf(metric).equals(section))));
  }

  private static String sectionOf(MetricCalls.Metric metric) {
    return SECTIONS.stream()
        .filter(section -> metric.name().matches("baton_(" + section.pattern() + ")"))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private static Markdown table(Stream<MetricCalls.Metric> metrics) {
    return new Markdown()
        .table(List.of("Metric", "Type", "Description"), metrics.map(MetricsPage::row).toList());
  }

  private static List<String> row(MetricCalls.Metric metric) {
    List<String> labels =
        Stream.concat(inheritedLabels(metric.name()), metric.labels().stream()).toList();
    String series = metric.name() + (labels.isEmpty() ? "" : "{" + String.join(",", labels) + "}");
    return List.of(Markdown.code(series), metric.type(), Markdown.escape(metric.help()));
  }

  /** Returns the labels of the enclosing {@code MeterGroup}, which the call does not show. */
  private static Stream<String> inheritedLabels(String name) {
    if (name.startsWith("baton_group_")) {
      return Stream.of("group");
    }
    return switch (name) {
      case "baton_build_info" -> Stream.of("version", "java");
      case "baton_coordinator_info" -> Stream.of("name", "id");
      case "baton_failovers_waiting" -> Stream.of("peer");
      default -> name.matches("baton_(raft_peer|state)_.*") ? Stream.of("peer") : Stream.empty();
    };
  }
}
