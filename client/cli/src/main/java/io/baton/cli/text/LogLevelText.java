package io.baton.cli.text;

import io.baton.files.Quantities;
import io.baton.proto.v1.LogLevelsResponse;
import java.time.Duration;
import java.util.List;

/** Formats the coordinators' log levels. */
public final class LogLevelText {
  private LogLevelText() {}

  /** Returns a table with one row per coordinator. */
  public static String of(List<LogLevelsResponse> coordinators, Display display) {
    return new Table<LogLevelsResponse>()
        .text("ID", LogLevelsResponse::getCoordinatorId)
        .text("BATON", LogLevelsResponse::getBaton)
        .text("RAFT", LogLevelsResponse::getRaft)
        .text("GRPC", LogLevelsResponse::getGrpc)
        .text("FOR", LogLevelText::remainingTime)
        .omitIfEmpty()
        .render(coordinators, display);
  }

  private static String remainingTime(LogLevelsResponse levels) {
    long seconds = (levels.getLeftMillis() + 999) / 1000;
    return seconds == 0 ? "" : Quantities.text(Duration.ofSeconds(seconds));
  }
}
