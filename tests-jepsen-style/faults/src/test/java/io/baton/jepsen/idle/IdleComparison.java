package io.baton.jepsen.idle;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.supervised.MedianRatio;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.testing.Checkout;
import io.baton.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Runs idle members of 0.6.0 and of this version side by side, and compares their CPU times. */
final class IdleComparison {
  private static final Duration WARM_UP = Duration.ofSeconds(Long.getLong("warmUpSeconds", 60));
  private static final Duration WINDOW = Duration.ofSeconds(Long.getLong("seconds", 180));
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final List<String> MEMBERS = List.of("a", "b");

  /** Starts a member from the build in a source tree, and does not wait. */
  interface Launcher {
    ProcessHandle start(Path sources, String group, String member) throws IOException;
  }

  private enum Variant {
    RELEASED("0.6.0"),
    CURRENT("default"),
    MAX_SILENCE("max-silence");

    private final String title;

    Variant(String title) {
      this.title = title;
    }
  }

  private record Pair(
      String program, Variant variant, TestGroup group, Map<String, ProcessHandle> members) {
    List<Long> epochs() {
      return group.group().getLeasesList().stream().map(Lease::getEpoch).toList();
    }
  }

  private final Testbed testbed;
  private final List<Pair> pairs = new ArrayList<>();

  IdleComparison(Testbed testbed) {
    this.testbed = testbed;
  }

  /**
   * Starts that many groups of two members for each variant. The variants start together, because a
   * JVM's age decides how much its compilers work.
   */
  void start(String program, int groups, Launcher launcher)
      throws IOException, InterruptedException {
    for (int i = 0; i < groups; i++) {
      List<Pair> started = new ArrayList<>();
      for (Variant variant : Variant.values()) {
        started.add(start(program, variant, "idle-" + (pairs.size() + started.size()), launcher));
      }
      for (Pair pair : started) {
        TestGroup group = pair.group();
        Await.value(
            "an active member and a standby in " + group.name(),
            TIMEOUT,
            Duration.ofSeconds(1),
            () ->
                group.actives().stream()
                    .findAny()
                    .filter(active -> MEMBERS.stream().allMatch(group::isReady)));
      }
      pairs.addAll(started);
    }
  }

  private Pair start(String program, Variant variant, String name, Launcher launcher)
      throws IOException {
    GroupSpec.Builder spec = GroupSpec.newBuilder();
    if (variant == Variant.MAX_SILENCE) {
      spec.setMaxSilenceMillis(30_000);
    }
    TestGroup group = testbed.createGroup(name, spec.build());
    Path sources = variant == Variant.RELEASED ? Release.V0_6_0.sources() : Checkout.root();
    Map<String, ProcessHandle> members = new HashMap<>();
    for (String member : MEMBERS) {
      members.put(member, launcher.start(sources, group.name(), member));
    }
    return new Pair(program, variant, group, members);
  }

  /** Measures all members at once, prints the results, and returns the ratios to 0.6.0 by name. */
  Map<String, Double> measure() throws IOException, InterruptedException {
    System.out.println("All members have started.");
    Thread.sleep(WARM_UP.toMillis());
    List<List<Long>> epochs = pairs.stream().map(Pair::epochs).toList();
    List<ProcessHandle> all =
        pairs.stream().flatMap(pair -> pair.members().values().stream()).toList();
    Map<ProcessHandle, CpuTime> before = CpuTime.of(all, testbed.machine("a"));
    Thread.sleep(WINDOW.toMillis());
    Map<ProcessHandle, CpuTime> after = CpuTime.of(all, testbed.machine("a"));
    List<List<Long>> laterEpochs = pairs.stream().map(Pair::epochs).toList();

    Map<String, Map<Variant, List<CpuTime>>> cases = new TreeMap<>();
    for (Pair pair : pairs) {
      List<String> actives = pair.group().actives();
      for (String member : MEMBERS) {
        ProcessHandle process = pair.members().get(member);
        cases
            .computeIfAbsent(
                pair.program() + (actives.contains(member) ? ", active" : ", standby"),
                _ -> new EnumMap<>(Variant.class))
            .computeIfAbsent(pair.variant(), _ -> new ArrayList<>())
            .add(after.get(process).since(before.get(process)));
      }
    }
    System.out.print("Load average: " + Files.readString(Path.of("/proc/loadavg")));
    Map<String, Double> ratios = new LinkedHashMap<>();
    cases.forEach((name, times) -> {
      System.out.printf("%n%s, in microseconds of CPU time per second:%n", name);
      printTotals(times).forEach((variant, ratio) -> ratios.put(name + ", " + variant, ratio));
      printThreads(times);
    });
    assertThat(laterEpochs).as("the epochs, which an idle group keeps").isEqualTo(epochs);
    return ratios;
  }

  private static Map<String, Double> printTotals(Map<Variant, List<CpuTime>> times) {
    List<Double> baseline = rates(times.get(Variant.RELEASED), CpuTime::nanos);
    Map<String, Double> ratios = new LinkedHashMap<>();
    times.forEach((variant, each) -> {
      List<Double> rates = rates(each, CpuTime::nanos);
      MedianRatio ratio = MedianRatio.of(rates, baseline);
      System.out.printf(
          Locale.ROOT,
          "  %-12s ratio %.3f (95 %% interval %.3f to %.3f) of %s%n",
          variant.title,
          ratio.ratio(),
          ratio.low(),
          ratio.high(),
          rates.stream().map(Math::round).toList());
      ratios.put(variant.title, ratio.ratio());
    });
    return ratios;
  }

  /** Prints the mean of each variant, for the threads that have run. */
  private static void printThreads(Map<Variant, List<CpuTime>> times) {
    TreeSet<String> threads = new TreeSet<>();
    times.values().stream()
        .flatMap(List::stream)
        .forEach(time -> threads.addAll(time.nanosByThread().keySet()));
    for (String thread : threads) {
      List<Long> means =
          Stream.of(Variant.values())
              .map(each -> rates(times.get(each), t -> t.nanosByThread().getOrDefault(thread, 0L)))
              .map(rates -> rates.stream().mapToDouble(rate -> rate).average().orElseThrow())
              .map(Math::round)
              .toList();
      if (means.stream().anyMatch(mean -> mean > 0)) {
        System.out.printf("    %-16s %s%n", thread, means);
      }
    }
  }

  private static List<Double> rates(List<CpuTime> times, ToLongFunction<CpuTime> nanos) {
    return times.stream().map(time -> nanos.applyAsLong(time) / 1e3 / WINDOW.toSeconds()).toList();
  }
}
