package io.baton.jepsen.floating;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Collects the results of one system, and formats them as a Markdown table. */
final class FaultTable {
  static final String LEGEND =
      """
      An overlap is a period in which two machines answer the same probes. A fault lasts %d s, or until a required
      failover has happened, which limits the overlaps and outages. The failover time ends when another machine answers
      for both addresses, and counts only during the fault. An outage is a period in which no machine answers.
      For Keepalived, the supervisor is the VRRP process, the guard is its parent, the coordinators are the backups, and
      a switchover is a graceful shutdown.
      """
          .formatted(AddressFault.DURATION.toSeconds());

  /** What the probes showed from the injection of a fault until the system had settled again. */
  record Result(
      AddressFault fault,
      Optional<Duration> failover,
      List<Duration> overlaps,
      List<Duration> outages) {
    String summary() {
      return "failover %s, outage %s, overlap %s"
          .formatted(longest(failover.stream().toList()), longest(outages), longest(overlaps));
    }
  }

  private final List<Result> results = new ArrayList<>();

  void add(Result result) {
    results.add(result);
  }

  String markdown() {
    StringBuilder text =
        new StringBuilder(
            """
            | Fault | Count | Overlaps | Longest overlap | Failovers | Median failover | Longest failover | Longest outage |
            | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
            """);
    for (AddressFault fault : AddressFault.values()) {
      List<Result> matching = results.stream().filter(result -> result.fault() == fault).toList();
      if (!matching.isEmpty()) {
        text.append(row(fault.title(), matching));
      }
    }
    return text.append(row("All", results)).toString();
  }

  private static String row(String title, List<Result> results) {
    List<Duration> overlaps =
        results.stream().flatMap(result -> result.overlaps().stream()).toList();
    List<Duration> outages = results.stream().flatMap(result -> result.outages().stream()).toList();
    List<Duration> failovers =
        results.stream().flatMap(result -> result.failover().stream()).sorted().toList();
    return "| %s | %d | %d | %s | %d | %s | %s | %s |\n"
        .formatted(
            title,
            results.size(),
            overlaps.size(),
            longest(overlaps),
            failovers.size(),
            median(failovers),
            longest(failovers),
            longest(outages));
  }

  private static String median(List<Duration> sorted) {
    int size = sorted.size();
    return size == 0
        ? "-"
        : seconds(sorted.get((size - 1) / 2).plus(sorted.get(size / 2)).dividedBy(2));
  }

  private static String longest(List<Duration> values) {
    return values.isEmpty() ? "-" : seconds(Collections.max(values));
  }

  private static String seconds(Duration value) {
    return String.format(Locale.ROOT, "%.2f s", value.toMillis() / 1000.0);
  }
}
