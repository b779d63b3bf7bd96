package io.baton.cli.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.SampleOutput;
import io.baton.testing.Page;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fails if a generated page of the manual is stale. With {@code -Dbaton.reference.update=true}, it
 * rewrites the pages instead.
 */
final class ReferencePagesTest {
  private static final Path PAGES = Repository.ROOT.resolve("docs/reference");

  /** The prefix of the markers around a command's sample output. */
  @Test
  void cliPageIsCurrent() throws IOException {
    verify("cli.md", CliPage.render());
  }

  @Test
  void eventsPageIsCurrent() throws IOException {
    verify("events.md", EventsPage.render());
  }

  @Test
  void grpcApiPageCanBeGeneratedForTheSite() {
    assertThat(GrpcApiPage.render())
        .contains("\n## session.proto\n", "\n### AdminService\n", "\n### ErrorDetail\n");
  }

  @Test
  void errorsPageIsCurrent() throws IOException {
    verify("errors.md", ErrorsPage.render());
  }

  @Test
  void problemsPageIsCurrent() throws IOException {
    verify("problems.md", ProblemsPage.render());
  }

  @Test
  void environmentPageIsCurrent() throws IOException {
    verify(
        "environment.md", EnvironmentPage.render(Repository.read(PAGES.resolve("environment.md"))));
  }

  @Test
  void performancePageIsCurrent() throws IOException {
    String name = "../operations/performance.md";
    verify(name, PerformancePage.render(Repository.read(PAGES.resolve(name))));
  }

  @Test
  void configurationPageIsCurrent() throws IOException {
    String name = "configuration.md";
    verify(name, ConfigurationPage.render(Repository.read(PAGES.resolve(name))));
  }

  @Test
  @Tag(Tier.SLOW)
  void metricsPageIsCurrent() throws IOException {
    verify("metrics.md", MetricsPage.render(Repository.read(PAGES.resolve("metrics.md"))));
  }

  @Test
  void alertsPageIsCurrent() throws IOException {
    verify("alerts.md", AlertsPage.render(Repository.read(PAGES.resolve("alerts.md"))));
  }

  @Test
  void failoverRulesPageIsCurrent() throws IOException {
    String name = "failover-rules.md";
    verify(name, FailoverRulesPage.render(Repository.read(PAGES.resolve(name))));
  }

  @Test
  @Tag(Tier.SLOW)
  void sampleOutputIsCurrent() throws IOException {
    List<Page> pages =
        Page.all().stream().filter(page -> GeneratedRegions.hasSamples(page.text())).toList();

    assertThat(pages).isNotEmpty();
    for (Page page : pages) {
      verify("../../" + page, GeneratedRegions.fillSamples(page.text(), SampleOutput::of));
    }
  }

  private static void verify(String name, String generated) throws IOException {
    Path page = PAGES.resolve(name);
    if (Boolean.getBoolean("baton.reference.update")) {
      Files.writeString(page, generated);
    } else {
      assertThat(page)
          .as("%s is stale; run scripts/update-reference", page.normalize())
          .usingCharset(UTF_8)
          .hasContent(generated);
    }
  }
}
