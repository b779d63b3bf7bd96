package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.StopKind;
import java.util.List;

/** Formats changes of the active member as a table. */
public final class ChangeTable {
  private ChangeTable() {}

  /**
   * One change of the active member.
   *
   * @param from the previous holder, or an empty string if there was none
   * @param to the new holder, or an empty string if there is none
   * @param freeMillis how long the slot was free, or a negative value if unknown
   */
  public record Row(
      long atMillis,
      String slots,
      String from,
      String to,
      Cause cause,
      StopKind stop,
      long freeMillis) {}

  /** Returns a table with one row per change, in the given order. */
  public static String table(List<Row> rows, boolean severalSlots, Display display) {
    Table<Row> table = new Table<Row>().text("AT", r -> TimeFormats.instant(r.atMillis()));
    if (severalSlots) {
      table.text("SLOTS", Row::slots);
    }
    return table
        .text("FROM", r -> memberOrPlaceholder(r.from()))
        .text("TO", r -> memberOrPlaceholder(r.to()))
        .text("CAUSE", r -> EnumNames.of(r.cause()))
        .text("STOP", r -> EnumNames.of(r.stop()))
        .omitIfEmpty()
        .number("FREE FOR", r -> r.freeMillis() < 0 ? "" : TimeFormats.span(r.freeMillis()))
        .render(rows, display);
  }

  private static String memberOrPlaceholder(String member) {
    return member.isEmpty() ? "(vacant)" : member;
  }
}
