package io.baton.jepsen.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkJournalTest {
  private static WorkJournal journal(String entries) {
    return WorkJournal.parse("0 " + entries.replace("; ", "\n0 ") + "\n0 an incomplete li");
  }

  @Test
  void anOrderlyHandoverIsNoViolation() {
    WorkJournal journal =
        journal("r a 1 start; s b 1 start; r a 1 work; r a 1 stop; r b 2 start; j a 7 run");

    assertThat(journal.violations()).isEmpty();
    assertThat(journal.holders()).isEqualTo(Map.of("r", "b", "s", "b"));
  }

  @ParameterizedTest
  @CsvSource({
    "r a 1 start; r b 2 start, overlaps",
    "r a 1 start; r a 1 stop; r b 2 start; r a 1 work, follows",
    "r a 2 start; r a 2 stop; r b 2 start, no higher epoch",
    "j a 7 run; j b 8 run; j b 7 run, repeats a due time"
  })
  void workThatRunsTwiceIsFound(String entries, String violation) {
    assertThat(journal(entries).violations()).singleElement().asString().contains(violation);
  }
}
