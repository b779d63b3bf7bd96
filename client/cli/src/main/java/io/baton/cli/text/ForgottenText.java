package io.baton.cli.text;

import io.baton.proto.v1.ForgetAbsentResponse;
import io.baton.proto.v1.ForgottenRecord;
import java.util.Locale;

/** Formats the result of {@code baton forget --absent}. */
public final class ForgottenText {
  private ForgottenText() {}

  /** Returns the table of the records and a summary, without a trailing line break. */
  public static String of(ForgetAbsentResponse response, boolean dryRun, Display display) {
    int count = response.getRecordsCount();
    if (count == 0) {
      return "There is nothing to forget.";
    }
    String records = count == 1 ? "1 record" : count + " records";
    return new Table<ForgottenRecord>()
            .text("RECORD", record -> record.getKind().toLowerCase(Locale.ROOT).replace('_', ' '))
            .text("GROUP", ForgottenRecord::getGroup)
            .omitIfEmpty()
            .text("NAME", ForgottenRecord::getName)
            .render(response.getRecordsList(), display)
        + "\n\n"
        + (dryRun ? "Dry run: nothing was changed. The command would forget " : "Forgot ")
        + records
        + "."
        + (response.getRemaining() == 0
            ? ""
            : " Repeat it for " + response.getRemaining() + " more.");
  }
}
