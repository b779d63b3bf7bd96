package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class TableTest {
  private record Row(String name, int count, String address, String note) {}

  private static final List<Row> ROWS =
      List.of(
          new Row("ip-10-0-12-133.eu-central-1.compute.internal", 3, "10.0.12.133:8080", ""),
          new Row(
              "ip-10-0-9-7.eu-central-1.compute.internal",
              12,
              "10.0.9.7:8080",
              "check db: connection refused by 10.0.3.4, port 5432; 12 slots"));

  private static String table(int columns) {
    return new Table<Row>()
        .text("NAME", Row::name)
        .number("COUNT", Row::count)
        .text("ADDRESS", Row::address)
        .optional()
        .text("NEVER", row -> "")
        .omitIfEmpty()
        .message("NOTE", Row::note)
        .render(ROWS, new Display(columns, false));
  }

  @Test
  void anUnlimitedWidthShowsAllColumnsWithTheMessageLast() {
    assertThat(table(0))
        .isEqualTo(
            """
            NAME                                          COUNT  ADDRESS           NOTE
            ip-10-0-12-133.eu-central-1.compute.internal      3  10.0.12.133:8080
            ip-10-0-9-7.eu-central-1.compute.internal        12  10.0.9.7:8080     check db: connection refused by 10.0.3.4, port 5432; 12 slots\
            """);
  }

  @Test
  void dropsOptionalColumnsAndWrapsTheMessage() {
    assertThat(table(90))
        .isEqualTo(
            """
            NAME                                          COUNT  NOTE
            ip-10-0-12-133.eu-central-1.compute.internal      3
            ip-10-0-9-7.eu-central-1.compute.internal        12  check db: connection refused by
                                                                 10.0.3.4, port 5432; 12 slots\
            """);
  }

  @Test
  void aNarrowTableMovesTheMessageBelowTheRowAndAbbreviatesNames() {
    assertThat(table(40))
        .isEqualTo(
            """
            NAME                               COUNT
            ip-10-0-12-133.e..ompute.internal      3
            ip-10-0-9-7.eu-c..ompute.internal     12
                check db: connection refused by
                10.0.3.4, port 5432; 12 slots\
            """);
  }

  @Test
  void aTimestampIsShortenedOnlyByItsMilliseconds() {
    String table =
        new Table<Row>()
            .text("AT", row -> "2026-11-21T08:06:57.980Z")
            .text("NAME", Row::name)
            .text("ADDRESS", Row::address)
            .render(ROWS, new Display(50, false));

    assertThat(table.lines().skip(1)).allMatch(line -> line.startsWith("2026-11-21 08:06:57  ip"));
    assertThat(table.lines()).allMatch(line -> line.length() <= 50);
  }

  @Test
  void aNumberIsNeverShortened() {
    String table =
        new Table<Row>()
            .text("NAME", Row::name)
            .number("EPOCHS", row -> "1766606120123, 1766606125456")
            .render(ROWS, new Display(50, false));

    assertThat(table.lines().skip(1))
        .allMatch(line -> line.endsWith("  1766606120123, 1766606125456"));
    assertThat(table.lines()).allMatch(line -> line.length() <= 50);
  }

  @Test
  void colouredStatesStayAligned() {
    String painted =
        new Table<String>()
            .text("ROLE", role -> role)
            .text("OF", role -> "x")
            .render(List.of("ACTIVE", "PASSIVE", "OTHER"), new Display(80, true));

    assertThat(painted)
        .isEqualTo(
            "ROLE     OF\n\u001b[32mACTIVE\u001b[0m   x\n\u001b[2mPASSIVE\u001b[0m  x\nOTHER    x");
  }

  @Property(tries = 200)
  void noLineIsTooLong(@ForAll @IntRange(min = 40, max = 200) int columns) {
    assertThat(table(columns).lines()).allMatch(line -> line.length() <= columns);
  }
}
