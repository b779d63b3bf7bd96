package io.baton.cli.reference;

import io.baton.coordinator.state.model.FailoverRule;
import java.util.Arrays;
import java.util.List;

/** Generates the tables of rules in {@code failover-rules.md}, in the order of evaluation. */
final class FailoverRulesPage {
  private FailoverRulesPage() {}

  static String render(String page) {
    return GeneratedRegions.fill(page, kind -> table(FailoverRule.Kind.valueOf(kind)));
  }

  private static Markdown table(FailoverRule.Kind kind) {
    String question =
        switch (kind) {
          case EXCLUDES -> "Why the member is excluded";
          case HOLDS_BACK -> "Why the grant is blocked";
          case CHOOSES -> "Why the member is chosen";
        };
    return new Markdown()
        .table(
            List.of("Rule", question),
            Arrays.stream(FailoverRule.values())
                .filter(rule -> rule.kind() == kind && !rule.isRetired())
                .map(rule -> List.of(Markdown.code(rule.name()), rule.text()))
                .toList());
  }
}
