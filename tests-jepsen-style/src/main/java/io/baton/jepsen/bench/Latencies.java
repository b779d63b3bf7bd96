package io.baton.jepsen.bench;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The responses to one period of load.
 *
 * @param answers the responses, in order of arrival
 * @param seconds the duration of the load
 */
record Latencies(List<Sample> answers, double seconds) {
  /** One response: its arrival time relative to the start of the load, and its latency. */
  record Sample(long atNanos, long tookNanos) {}

  Latencies {
    answers = List.copyOf(answers);
  }

  double perSecond() {
    return answers.size() / seconds;
  }

  /** Returns the median latency in milliseconds. */
  double medianMillis() {
    return BenchmarkResults.share(
        0.5, answers.stream().map(answer -> answer.tookNanos() / 1e6).toList());
  }

  /** Returns the longest time without a response. */
  double longestPauseSeconds() {
    long last = 0;
    long longest = 0;
    for (Sample answer : answers) {
      longest = Math.max(longest, answer.atNanos() - last);
      last = Math.max(last, answer.atNanos());
    }
    return Math.max(longest / 1e9, seconds - last / 1e9);
  }

  /** Returns the number of responses in each full second. */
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
