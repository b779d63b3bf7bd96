package io.baton.jepsen.report;

import com.google.gson.Gson;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts a {@link RunTimeline} to the JSON that the report's script reads. The JSON is safe to
 * embed in an HTML script element, because Gson escapes {@code <}, {@code >} and {@code &} by
 * default.
 */
final class TimelineJson {
  private TimelineJson() {}

  static String of(RunTimeline timeline) {
    return new Gson()
        .toJson(
            object(
                "title", timeline.title(),
                "verdict", timeline.verdict().name(),
                "duration", timeline.durationNanos(),
                "kinds", Arrays.stream(BarKind.values()).map(BarKind::name).toList(),
                "facts",
                    timeline.summary().stream().map(f -> List.of(f.name(), f.value())).toList(),
                "checks", timeline.checks().stream().map(TimelineJson::check).toList(),
                "lanes", timeline.lanes().stream().map(TimelineJson::lane).toList(),
                "bands", timeline.bands().stream().map(TimelineJson::band).toList(),
                "marks", timeline.marks().stream().map(TimelineJson::mark).toList()));
  }

  private static Object check(CheckSummary check) {
    return object(
        "name", check.name(),
        "what", check.description(),
        "count", check.count(),
        "verdict", check.verdict().name(),
        "details", check.details());
  }

  private static Object lane(Lane lane) {
    return object(
        "name", lane.name(),
        "group", lane.group(),
        "bars", lane.bars().stream().map(TimelineJson::bar).toList());
  }

  /** Encodes a bar as a list to save space: from, until, kind, label, tooltip. */
  private static Object bar(Bar bar) {
    return List.of(
        bar.fromNanos(), bar.untilNanos(), bar.kind().name(), bar.label(), bar.tooltip());
  }

  private static Object band(FaultBand band) {
    return object(
        "fault", band.fault(),
        "detail", band.detail(),
        "from", band.fromNanos(),
        "until", band.untilNanos());
  }

  private static Object mark(ViolationMark mark) {
    return object(
        "checker", mark.checker(),
        "text", mark.text(),
        "from", mark.atNanos(),
        "until", mark.untilNanos());
  }

  /** Builds an ordered map from alternating names and values. */
  private static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put(namesAndValues[i].toString(), namesAndValues[i + 1]);
    }
    return object;
  }
}
