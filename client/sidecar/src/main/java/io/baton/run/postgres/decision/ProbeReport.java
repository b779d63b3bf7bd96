package io.baton.run.postgres.decision;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Builds the output of the probe action. */
public final class ProbeReport {
  private final Map<String, String> lines = new LinkedHashMap<>();
  private final List<String> quotations = new ArrayList<>();

  private ProbeReport(String role) {
    lines.put("role", role);
  }

  /** Returns the report of a server that is not ready, and has no position. */
  public static ProbeReport notReady(String role, String detail) {
    return new ProbeReport(role).with("detail", detail);
  }

  /** Returns the report of a primary that has shut down cleanly. */
  public static ProbeReport shutDown(String dataId, long checkpoint) {
    // The last record is the checkpoint. A replica past that record's start has everything.
    return notReady("stopped", "PostgreSQL is not running")
        .with("data", dataId)
        .with("offset", checkpoint + 1);
  }

  /**
   * Returns the report of a primary.
   *
   * @param checkpoint the location of the latest checkpoint, which is between two records
   * @param standbys the offset that each member has confirmed
   */
  public static ProbeReport primary(
      ServerState server, String dataId, long checkpoint, Map<String, Long> standbys) {
    ProbeReport report = new ProbeReport("primary");
    if (!dataId.isEmpty()) {
      long flushed = server.flushed();
      report.with("data", dataId).with("offset", flushed).with("ready", "yes");
      report.with("applied", Wal.endsRecord(flushed) ? flushed : Math.min(flushed, checkpoint));
      standbys.forEach((member, offset) -> report.with("standby." + member, offset));
    }
    return report;
  }

  /**
   * Returns the report of a standby.
   *
   * @param replayedLocalWal whether any sample of this run has shown the end of the local WAL
   * @param obstacle why a promotion would fail, or empty
   */
  public static ProbeReport replica(
      ServerState server, String dataId, boolean replayedLocalWal, String obstacle) {
    String problem = obstacle.isEmpty() ? replayProblem(server) : obstacle;
    ProbeReport report = new ProbeReport("replica").with("replay-problem", problem);
    if (dataId.isEmpty()) {
      return report.with("detail", "this standby has not followed a primary under Baton yet");
    } else if (!replayedLocalWal) {
      return report.with(
          "detail", problem.isEmpty() ? "PostgreSQL is replaying its local WAL" : problem);
    }
    return report
        .with("data", dataId)
        .with("offset", server.keptOffset())
        .with("applied", server.replayed())
        .with("following", server.isStreaming() ? "yes" : "no")
        .with("ready", obstacle.isEmpty() ? "yes" : "")
        .with("detail", obstacle);
  }

  /** Returns the report of a standby that cannot be queried, but whose files show its position. */
  public static ProbeReport closed(String dataId, long offset, boolean streaming) {
    return new ProbeReport("replica")
        .with("data", dataId)
        .with("offset", offset)
        .with("applied", offset)
        .with("following", streaming ? "yes" : "")
        .with("ready", "yes");
  }

  /** A promotion ends both of these waits, so the standby stays ready. */
  private static String replayProblem(ServerState server) {
    return switch (server.startup()) {
      case PAUSED -> "replay is paused; run SELECT pg_wal_replay_resume()";
      case CONFLICT -> "replay waits for a conflicting query; see max_standby_streaming_delay";
      case BUSY, AWAITING_STREAM, OUT_OF_WAL -> "";
    };
  }

  public ProbeReport withWarnings(List<String> warnings) {
    return with("warning", String.join("; ", warnings.stream().map(this::ownWords).toList()));
  }

  /** Adds a warning after those that the report has. */
  public ProbeReport withFurtherWarning(String warning) {
    return withWarnings(
        Stream.of(lines.getOrDefault("warning", ""), warning)
            .filter(text -> !text.isEmpty())
            .toList());
  }

  /** Adds why no planned move should go to this server, unless it is the primary. */
  public ProbeReport withObstacle(String reason) {
    return "primary".equals(lines.get("role")) ? this : with("obstacle", reason);
  }

  /** Adds a write that waits for the disk, unless the description is empty. */
  public ProbeReport withPendingWrite(String description) {
    return with("pending-write", description);
  }

  /** Adds the settings whose new values take effect at a restart. */
  public ProbeReport withPendingSettings(Set<String> names) {
    return with("restart-reason", names.isEmpty() ? "" : "changed " + String.join(", ", names));
  }

  private ProbeReport with(String key, Object value) {
    String text = ownWords(value.toString());
    if (!text.isEmpty()) {
      lines.put(key, text);
    }
    return this;
  }

  private String ownWords(String text) {
    if (Quotation.isIn(text)) {
      quotations.add(text);
    }
    return Quotation.remove(text);
  }

  /** Returns the texts whose quotations the report leaves out, for the log. */
  public List<String> quotations() {
    return List.copyOf(quotations);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    lines.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
    return text.toString();
  }
}
