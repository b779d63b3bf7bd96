package io.baton.cli.reference;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Generates the table of {@code alerts.md} from the shipped Prometheus rules. */
final class AlertsPage {
  private static final String RULES = "deploy/src/main/dist/monitoring/alerts.yml";
  private static final Pattern ALERT = Pattern.compile("- alert: ");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ \\$(?:labels\\.)?(\\w+) }}");

  private AlertsPage() {}

  static String render(String page) {
    List<List<String>> rows =
        ALERT
            .splitAsStream(Repository.read(Repository.ROOT.resolve(RULES)))
            .skip(1)
            .map(AlertsPage::row)
            .toList();
    return GeneratedRegions.fill(
        page,
        region -> new Markdown().table(List.of("Alert", "Severity", "Summary", "Duration"), rows));
  }

  private static List<String> row(String rule) {
    return List.of(
        Markdown.code(find(rule, "(\\w+)").orElseThrow()),
        find(rule, "severity: (\\w+)").orElseThrow(),
        PLACEHOLDER
            .matcher(find(rule, "summary: \"(.*)\"").orElseThrow())
            .replaceAll(label -> label.group(1).toUpperCase(Locale.ROOT)),
        find(rule, " for: (\\w+)").orElse(""));
  }

  private static Optional<String> find(String rule, String pattern) {
    return Pattern.compile(pattern)
        .matcher(rule)
        .results()
        .map(match -> match.group(1))
        .findFirst();
  }
}
