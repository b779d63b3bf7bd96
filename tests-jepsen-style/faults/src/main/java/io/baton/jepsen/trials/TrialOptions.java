package io.baton.jepsen.trials;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The command-line options of an experiment.
 *
 * @param trials the number of trials per variant
 * @param ttl the TTL to use instead of the experiment's default
 * @param busyLoops the number of busy loops per core that run beside the experiment
 * @param seed the seed of the experiment "witness"
 */
public record TrialOptions(int trials, Optional<Duration> ttl, int busyLoops, long seed) {
  private static final Pattern DURATION = Pattern.compile("([0-9]{1,6})(ms|s)");

  /**
   * Parses {@code [-n N] [--ttl DURATION] [--busy-loops N] [--seed N]}, starting at the second
   * argument.
   *
   * @throws IllegalArgumentException if an argument is invalid
   */
  static TrialOptions parse(String[] args) {
    boolean witness = args[0].equals("witness");
    int trials = witness ? 200 : 20;
    long seed = System.currentTimeMillis();
    int busyLoops = 0;
    Optional<Duration> ttl = Optional.empty();
    for (int i = 1; i < args.length; i += 2) {
      if (i + 1 == args.length) {
        throw new IllegalArgumentException(args[i] + " needs a value");
      }
      switch (args[i]) {
        case "-n" -> trials = count(args[i + 1]);
        case "--ttl" -> ttl = Optional.of(duration(args[i + 1]));
        case "--busy-loops" -> busyLoops = busyLoops(args[i + 1]);
        case "--seed" -> seed = seed(witness, args[i + 1]);
        default -> throw new IllegalArgumentException("unknown option " + args[i]);
      }
    }
    return new TrialOptions(trials, ttl, busyLoops, seed);
  }

  private static long seed(boolean supported, String text) {
    if (!supported) {
      throw new IllegalArgumentException("--seed applies only to the experiment witness");
    }
    if (!text.matches("[0-9]{1,18}")) {
      throw new IllegalArgumentException(
          "--seed: '" + text + "' is not a number of up to 18 digits");
    }
    return Long.parseLong(text);
  }

  private static int busyLoops(String text) {
    if (!text.matches("[0-9]{1,2}")) {
      throw new IllegalArgumentException(
          "--busy-loops: '" + text + "' is not a number from 0 to 99");
    }
    return Integer.parseInt(text);
  }

  private static int count(String text) {
    if (!text.matches("[1-9][0-9]{0,4}")) {
      throw new IllegalArgumentException("-n: '" + text + "' is not a number from 1 to 99999");
    }
    return Integer.parseInt(text);
  }

  private static Duration duration(String text) {
    Matcher matcher = DURATION.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "--ttl: '" + text + "' is not a duration such as 3s or 3500ms");
    }
    long number = Long.parseLong(matcher.group(1));
    return matcher.group(2).equals("s") ? Duration.ofSeconds(number) : Duration.ofMillis(number);
  }
}
