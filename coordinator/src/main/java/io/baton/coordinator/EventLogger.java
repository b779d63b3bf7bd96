package io.baton.coordinator;

import io.baton.coordinator.logs.LogTimestamps;
import io.baton.coordinator.service.EventJournal;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes what happens to the log, one line each, as {@code key=value} pairs. Nobody reads hundreds
 * a second, and the core thread would write little else: beyond some the rest is in history alone.
 * The core thread owns it.
 */
final class EventLogger implements EventJournal {
  private static final Logger LOG = LoggerFactory.getLogger("baton");
  private static final int A_SECOND = 200;

  private final Ticker ticker;
  private long beginNanos;
  private int written;

  EventLogger(Ticker ticker) {
    this.ticker = ticker;
    this.beginNanos = ticker.nanos();
  }

  @Override
  public void changed(HistoryEvent event) {
    if (ticker.nanos() - beginNanos >= TimeUnit.SECONDS.toNanos(1)) {
      beginNanos = ticker.nanos();
      written = 0;
    }
    written++;
    if (written <= A_SECOND && LOG.isInfoEnabled()) {
      Map<String, Object> fields = fields(event);
      LOG.atInfo().addKeyValue("change", fields).log(line(fields));
    } else if (written == A_SECOND + 1) {
      LOG.info("more changes follow at once, from rev={} on: see baton events", event.revision());
    }
  }

  @Override
  public void said(String line) {
    LOG.info(line);
  }

  /** What it has, in the order of a line. Its time is the leader's, and the same in every log. */
  static Map<String, Object> fields(HistoryEvent event) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("event", event.type().name());
    fields.put("rev", event.revision());
    fields.put("group", event.group());
    fields.put("slot", event.epoch() == 0 ? "" : event.slot());
    fields.put("member", event.member());
    fields.put("epoch", event.epoch() == 0 ? "" : event.epoch());
    fields.put("session", event.session() == 0 ? "" : event.session());
    Cause cause = event.cause();
    fields.put("cause", cause == null ? "" : cause.name());
    fields.values().removeIf(""::equals);
    event.details().forEach(fields::putIfAbsent);
    fields.put("actor", event.actor().name());
    fields.put("reason", event.actor().reason());
    fields.put("at", event.atMillis() == 0 ? "" : LogTimestamps.of(event.atMillis()));
    fields.values().removeIf(""::equals);
    return fields;
  }

  static String line(Map<String, Object> fields) {
    StringJoiner line = new StringJoiner(" ");
    fields.forEach((name, value) -> line.add(name + "=" + quoted(value.toString())));
    return line.toString();
  }

  /** What others wrote must neither end the line nor look like a pair of ours. */
  private static String quoted(String value) {
    boolean plain = value.chars().allMatch(c -> c > ' ' && c < 127 && c != '"' && c != '=');
    return plain
        ? value
        : '"'
            + value.replaceAll("[\\p{Cntrl}]", " ").replace("\\", "\\\\").replace("\"", "\\\"")
            + '"';
  }
}
