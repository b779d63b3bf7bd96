package io.baton.jepsen.supervised;

import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * The ratio of the medians of two samples, with a 95 % bootstrap confidence interval.
 *
 * @param low the interval's lower end
 * @param high the interval's upper end
 */
public record MedianRatio(double median, double baselineMedian, double low, double high) {
  private static final int RESAMPLES = 2_000;

  /** Compares two samples, neither of them empty. The same samples give the same result. */
  public static MedianRatio of(List<Double> sample, List<Double> baseline) {
    Random random = new Random(1);
    double[] ratios = new double[RESAMPLES];
    Arrays.setAll(
        ratios, i -> median(resample(sample, random)) / median(resample(baseline, random)));
    Arrays.sort(ratios);
    int tail = RESAMPLES / 40;
    return new MedianRatio(
        median(sample), median(baseline), ratios[tail], ratios[RESAMPLES - 1 - tail]);
  }

  public double ratio() {
    return median / baselineMedian;
  }

  private static List<Double> resample(List<Double> values, Random random) {
    return random.ints(values.size(), 0, values.size()).mapToObj(values::get).toList();
  }

  /** Returns the median of a sample that is not empty. */
  private static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
