package io.baton.jepsen.fuzz;

import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends messages to fuzz targets, prints how many each accepted and rejected, and keeps one failure
 * per target and stack trace. A message depends only on the seed, the target and the message
 * number, not on the thread that generates it.
 */
final class FuzzCampaign {
  /** A target that takes longer than this for one message is reported as hanging. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final int FRAMES_SHOWN = 8;
  private static final int BYTES_SHOWN = 1_500;

  private final long seed;
  private final Map<String, String> failures = new ConcurrentSkipListMap<>();

  FuzzCampaign(long seed) {
    this.seed = seed;
  }

  /** Returns the failures, each with its exception and its input. */
  List<String> failures() {
    return List.copyOf(failures.values());
  }

  /**
   * Distributes at least the given number of messages among the targets, in proportion to their
   * weights.
   */
  void run(List<FuzzTarget> targets, long messages, int threads) throws InterruptedException {
    int totalWeight = targets.stream().mapToInt(FuzzTarget::weight).sum();
    for (String name : targets.stream().map(FuzzTarget::name).distinct().toList()) {
      List<FuzzTarget> schedule =
          targets.stream()
              .filter(target -> target.name().equals(name))
              .flatMap(target -> Stream.generate(() -> target).limit(target.weight()))
              .toList();
      new TargetRun(name, schedule, (messages * schedule.size() + totalWeight - 1) / totalWeight)
          .run(threads);
    }
  }

  /** Runs all targets that have the same name, each in proportion to its weight. */
  private final class TargetRun {
    private final String name;
    private final List<FuzzTarget> schedule;
    private final long messages;
    private final long firstSeed;
    private final AtomicLong next = new AtomicLong();
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();

    TargetRun(String name, List<FuzzTarget> schedule, long messages) {
      this.name = name;
      this.schedule = schedule;
      this.messages = messages;
      this.firstSeed = new SplittableRandom(seed + name.hashCode()).nextLong();
    }

    void run(int threads) throws InterruptedException {
      long startNanos = System.nanoTime();
      List<Worker> workers = Stream.generate(Worker::new).limit(threads).toList();
      workers.forEach(Thread::start);
      for (Worker worker : workers) {
        worker.awaitEnd();
      }
      System.out.printf(
          Locale.ROOT,
          "%-36s %,10d accepted %,10d rejected %,7d failed %6.1f s%n",
          name,
          accepted.get(),
          rejected.get(),
          messages - accepted.get() - rejected.get(),
          (System.nanoTime() - startNanos) / 1e9);
    }

    private final class Worker extends Thread {
      private volatile long number = -1;
      private volatile byte[] input = {};

      Worker() {
        setDaemon(true);
      }

      @Override
      public void run() {
        while ((number = next.getAndIncrement()) < messages) {
          FuzzTarget target = schedule.get((int) (number % schedule.size()));
          try {
            input = target.input().apply(new Mutator(firstSeed + number));
            (target.reader().accepts(input) ? accepted : rejected).incrementAndGet();
          } catch (Exception | Error e) {
            recordFailure(e.toString(), e.getStackTrace());
          }
        }
      }

      void awaitEnd() throws InterruptedException {
        while (isAlive()) {
          long before = number;
          join(TIMEOUT.toMillis());
          if (isAlive() && number == before) {
            recordFailure("hangs", getStackTrace());
            next.set(messages);
            return;
          }
        }
      }

      private void recordFailure(String description, StackTraceElement[] stack) {
        String frames =
            Stream.of(stack)
                .limit(FRAMES_SHOWN)
                .map(frame -> "\n  at " + frame)
                .collect(Collectors.joining());
        String encodedInput =
            Base64.getEncoder()
                .encodeToString(Arrays.copyOf(input, Math.min(input.length, BYTES_SHOWN)));
        failures.putIfAbsent(
            name + frames,
            "%s, seed %d, message %d: %s%s%n  input of %d bytes; its beginning in Base64: %s"
                .formatted(name, seed, number, description, frames, input.length, encodedInput));
      }
    }
  }
}
