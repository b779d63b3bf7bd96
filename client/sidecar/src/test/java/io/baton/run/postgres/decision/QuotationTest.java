package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class QuotationTest {
  @Test
  void aProbeLeavesEachQuotationToTheLog() {
    String refused = "cannot connect: " + Quotation.of("psql has exited", "FATAL: secret");

    ProbeReport report =
        ProbeReport.notReady("busy", refused).withWarnings(List.of(refused, "the disk is full"));

    assertThat(report.toString().lines())
        .containsExactly(
            "role=busy",
            "detail=cannot connect: psql has exited",
            "warning=cannot connect: psql has exited; the disk is full");
    assertThat(report.quotations()).containsOnly(refused);
  }

  @Test
  void aKnownCauseReachesTheClusterWithoutTheRestOfTheOutput() {
    String output = "FATAL:  password authentication failed for user \"secret\"";

    assertThat(Quotation.remove(Quotation.of("psql has exited", output)))
        .isEqualTo("psql has exited (authentication failed)");
  }
}
