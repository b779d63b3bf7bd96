package io.baton.jepsen.bench;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The responses to one period of load.
 *
 * @param samples the responses, in order of arrival
 * @param seconds the duration of the load
 */
record Latencies(List<Sample> samples, double seconds) {
  /** One response: its arrival time relative to the start of the load, and its latency. */
  record Sample(long atNanos, long latencyNanos) {}

  Latencies {
    samples = List.copyOf(samples);
  }

  double perSecond() {
    return samples.size() / seconds;
  }

  /** Returns the median latency in milliseconds. */
  double medianMillis() {
    return BenchmarkResults.quantile(
        0.5, samples.stream().map(sample -> sample.latencyNanos() / 1e6).toList());
  }

  /** Returns the longest time without a response. */
  double longestPauseSeconds() {
    long last = 0;
    long longest = 0;
    for (Sample sample : samples) {
      longest = Math.max(longest, sample.atNanos() - last);
      last = Math.max(last, sample.atNanos());
    }
    return Math.max(longest / 1e9, seconds - last / 1e9);
  }

  /** Returns the number of responses in each full second. */
  List<Integer> countsPerSecond() {
    int[] counts = new int[(int) seconds];
    for (Sample sample : samples) {
      long second = TimeUnit.NANOSECONDS.toSeconds(sample.atNanos());
      if (second < counts.length) {
        counts[(int) second]++;
      }
    }
    return java.util.Arrays.stream(counts).boxed().toList();
  }
}
