package io.baton.jepsen.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@link DrillsIT} understands the whole site guide, and that it detects overlaps. */
final class DrillTest {
  private static final Path DRILLS = Path.of("../../deploy/src/main/dist/examples/site-drills.md");

  @ParameterizedTest
  @MethodSource("io.baton.jepsen.sites.Drill#layouts")
  void everyLayoutHasADrillWithAnEvacuationAndAFailback(String layout) throws IOException {
    Drill drill = Drill.parse(Files.readString(DRILLS), layout);

    assertThat(drill.coordinators()).hasSize(3).isSubsetOf(drill.hosts());
    assertThat(drill.steps())
        .extracting(Drill.Step::phase)
        .contains("Setup", "Planned evacuation", "Failback");
  }

  @ParameterizedTest
  @ValueSource(strings = {"baton status", "# Unplug a1.", "# Switch on a1.\nbaton status"})
  void aLineThatWouldBeSkippedIsAnError(String lines) {
    String page = "\n## Common setup\n\n## Layout\n```sh\n" + lines + "\n```\n";

    assertThatThrownBy(() -> Drill.parse(page, "Layout")).hasMessageContaining(lines);
  }

  @Test
  void theRunbookInTheManualIsPartOfItsDrill() throws IOException {
    String heading = "Two sites only";
    Drill runbook =
        Drill.parse(Files.readString(Path.of("../../docs/operations/sites.md")), heading);

    assertThat(Drill.parse(Files.readString(DRILLS), heading).steps())
        .containsSequence(runbook.steps());
  }

  @Test
  void aHandoverHasAGapAndNoOverlap() {
    WorkLog work = WorkLog.parse("a1 7 1.0\na1 7 2.0\nb1 9 4.5\nb1 9 5.0\nb1");

    assertThat(work.overlaps()).isEmpty();
    assertThat(work.lastGapSeconds()).isEqualTo(2.5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a1 7 1.0\nb1 9 2.0\na1 7 2.0\n", "a1 7 1.0\nb1 7 2.0\n"})
  void workUnderAnOlderOrSharedEpochIsAnOverlap(String lines) {
    assertThat(WorkLog.parse(lines).overlaps()).hasSize(1);
  }
}
