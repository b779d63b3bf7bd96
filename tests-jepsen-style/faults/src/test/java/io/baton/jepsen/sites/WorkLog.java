package io.baton.jepsen.sites;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The work that a drill's members have done, in the order in which they appended it to one file. If
 * two members work at once, their lines alternate, so an older epoch follows a newer one.
 */
record WorkLog(List<Period> periods) {
  /** Consecutive lines of one host under one epoch. The times are the kernel's uptime. */
  record Period(String host, long epoch, double fromSeconds, double toSeconds) {}

  /** Parses lines of the form {@code HOST EPOCH SECONDS}, and ignores an incomplete last line. */
  static WorkLog parse(String text) {
    List<Period> periods = new ArrayList<>();
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      String[] fields = line.split(" ", -1);
      long epoch = Long.parseLong(fields[1]);
      double seconds = Double.parseDouble(fields[2]);
      int last = periods.size() - 1;
      boolean continues =
          last >= 0
              && periods.get(last).epoch() == epoch
              && periods.get(last).host().equals(fields[0]);
      double fromSeconds = continues ? periods.remove(last).fromSeconds() : seconds;
      periods.add(new Period(fields[0], epoch, fromSeconds, seconds));
    }
    return new WorkLog(periods);
  }

  Period last() {
    return periods.get(periods.size() - 1);
  }

  /** Returns how long no member worked before the last period. Requires two periods. */
  double lastGapSeconds() {
    return last().fromSeconds() - periods.get(periods.size() - 2).toSeconds();
  }

  /** Describes each period whose epoch is not above that of the period before. */
  List<String> overlaps() {
    return IntStream.range(1, periods.size())
        .filter(i -> periods.get(i).epoch() <= periods.get(i - 1).epoch())
        .mapToObj(i -> "two members overlapped: " + periods.get(i) + " after " + periods.get(i - 1))
        .toList();
  }
}
