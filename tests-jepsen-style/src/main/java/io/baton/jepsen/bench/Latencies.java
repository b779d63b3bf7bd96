package io.baton.jepsen.bench;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * How a load was answered.
 *
 * @param answers in the order in which they came
 * @param seconds in which was asked
 */
record Latencies(List<Sample> answers, double seconds) {
  /** When it came, counted from the begin of the load, and how long it had taken. */
  record Sample(long atNanos, long tookNanos) {}

  Latencies {
    answers = List.copyOf(answers);
  }

  double perSecond() {
    return answers.size() / seconds;
  }

  /** In milliseconds, the time within which half of all were answered. */
  double medianMillis() {
    return BenchmarkResults.share(
        0.5, answers.stream().map(answer -> answer.tookNanos() / 1e6).toList());
  }

  /** The longest time in which none came. */
  double longestPauseSeconds() {
    long last = 0;
    long longest = 0;
    for (Sample answer : answers) {
      longest = Math.max(longest, answer.atNanos() - last);
      last = Math.max(last, answer.atNanos());
    }
    return Math.max(longest / 1e9, seconds - last / 1e9);
  }

  /** How many came in each whole second. */
  List<Integer> eachSecond() {
    int[] counts = new int[(int) seconds];
    for (Sample answer : answers) {
      long second = TimeUnit.NANOSECONDS.toSeconds(answer.atNanos());
      if (second < counts.length) {
        counts[(int) second]++;
      }
    }
    return java.util.Arrays.stream(counts).boxed().toList();
  }
}
