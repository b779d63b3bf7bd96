package io.baton.jepsen.hangs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.hangs.CatalogEntry.Fault;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.FreezableDisk;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Causes each hang of the catalog, in a group with {@code max-silence} and the program's checks.
 * Nine in ten services must work again within that time plus one TTL and 10 s, and the history must
 * name three in four hangs. No work may overlap, and the fence must reject a thread that wakes up.
 *
 * <p>The system property {@code cases} is a regular expression for the names of the hangs, and
 * {@code batch} is the number that run at the same time.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({
  Need.NAMESPACES,
  Need.VOLATILE_DISKS,
  Need.POSTGRES,
  Need.PYTHON,
  Need.NODE,
  Need.GO,
  Need.CURL
})
@WithTestbed
@Isolated
final class HangCatalogIT {
  private static final Duration TTL = Duration.ofSeconds(10);
  private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

  /** How long a hang is watched beyond its limit, to tell a late recovery from none. */
  private static final Duration OVERTIME = Duration.ofSeconds(15);

  private final Testbed testbed;
  private final List<Result> results = new ArrayList<>();
  private final SoftAssertions softly = new SoftAssertions();

  private record Result(CatalogEntry entry, Optional<Duration> outage, boolean named) {
    boolean inTime() {
      return outage.filter(time -> time.compareTo(limit(entry)) <= 0).isPresent();
    }

    String row() {
      return "%-26s %9s %4d s  %-7s  %s"
          .formatted(
              entry.name(),
              outage.map(time -> "%.1f s".formatted(time.toMillis() / 1e3)).orElse("no end"),
              limit(entry).toSeconds(),
              inTime() ? "yes" : "NO",
              named ? "yes" : "NO");
    }
  }

  HangCatalogIT(Testbed testbed) {
    this.testbed = testbed;
  }

  @Test
  void mostHangsEndInTimeAndAreNamedInTheHistory() throws Exception {
    List<CatalogEntry> entries = CatalogEntry.read("hangs.yaml", System.getProperty("cases", ".*"));
    assertThat(entries).as("selected hangs").isNotEmpty();
    testbed.startCluster(1);
    CatalogPrograms programs = new CatalogPrograms(testbed, entries);

    // Dealing the entries out spreads the JVMs and the endless loops over the batches.
    int batches = (entries.size() - 1) / Integer.getInteger("batch", 18) + 1;
    for (int batch = 0; batch < batches; batch++) {
      run(
          programs,
          IntStream.iterate(batch, i -> i < entries.size(), i -> i + batches)
              .mapToObj(entries::get)
              .toList());
    }

    results.sort(Comparator.comparingInt(result -> entries.indexOf(result.entry())));
    long inTime = results.stream().filter(Result::inTime).count();
    long named = results.stream().filter(Result::named).count();
    System.out.printf(
        "%-26s %9s %6s  IN TIME  NAMED%n%s%nOf %d hangs, %d ended in time, and %d were named.%n",
        "HANG",
        "OUTAGE",
        "LIMIT",
        results.stream().map(Result::row).collect(joining("\n")),
        entries.size(),
        inTime,
        named);
    softly.assertThat(1.0 * inTime / entries.size()).as("in time").isGreaterThanOrEqualTo(0.9);
    softly.assertThat(1.0 * named / entries.size()).as("named").isGreaterThanOrEqualTo(0.75);
    softly.assertAll();
  }

  private void run(CatalogPrograms programs, List<CatalogEntry> batch) throws Exception {
    List<CatalogService> services =
        batch.stream()
            .map(
                one -> new CatalogService(testbed, one, one.name(), one.settings(TTL, MAX_SILENCE)))
            .toList();
    List<Hang> hangs = new ArrayList<>();
    try (FreezableDisk disk = diskFor(services)) {
      Map<String, String> failures = CatalogService.startAll(testbed, programs, services);
      softly.assertThat(failures).as("services that did not start").isEmpty();
      for (CatalogService service : services) {
        if (failures.containsKey(service.name())) {
          results.add(new Result(service.entry(), Optional.empty(), false));
        } else {
          hangs.add(Hang.cause(testbed, service));
          if (disk != null && service.entry().fault() == Fault.FREEZE) {
            disk.freeze();
          }
        }
      }
      Await.value(
          "the end of the hangs",
          Duration.ofMinutes(5),
          Duration.ofSeconds(1),
          () -> Optional.of(true).filter(_ -> hangs.stream().allMatch(HangCatalogIT::isOver)));
      for (Hang hang : hangs) {
        CatalogService service = hang.service();
        softly.assertThat(hang.hasOccurred()).as("%s has hung", service.name()).isTrue();
        results.add(new Result(service.entry(), hang.outage(), hang.isNamedInHistory()));
        if (service.entry().isFenced()) {
          wakeAfterTheSuccessorHasBegun(hang, programs);
        }
        softly.assertThat(service.work().overlaps()).as("%s overlaps", service.name()).isFalse();
      }
    }
    services.forEach(CatalogService::remove);
  }

  /** Puts the data of the first holders that are to be frozen on a disk, if there are any. */
  private @Nullable FreezableDisk diskFor(List<CatalogService> services) throws Exception {
    FreezableDisk disk = null;
    for (CatalogService service : services) {
      if (service.entry().fault() == Fault.FREEZE) {
        disk = disk == null ? new FreezableDisk(testbed.directory()) : disk;
        disk.cover(service.data("a"));
      }
    }
    return disk;
  }

  private void wakeAfterTheSuccessorHasBegun(Hang hang, CatalogPrograms programs) throws Exception {
    CatalogService service = hang.service();
    if (hang.outage().isEmpty()) {
      service.group().switchoverTo(hang.standby());
      service.await("the successor's work", () -> hang.outage().isPresent());
    }

    hang.wake();

    service.await(
        "the fence to reject the write",
        () -> service.log(hang.holder()).contains("write rejected"));
    String lateRows = "SELECT count(*) FROM work a, work b WHERE a.id > b.id AND a.epoch < b.epoch";
    softly.assertThat(programs.database().sql(lateRows).strip()).as("late rows").isEqualTo("0");
    System.out.println("The fence has rejected the late write of " + service.name() + ".");
  }

  private static boolean isOver(Hang hang) {
    return hang.outage().isPresent()
        || hang.age().compareTo(limit(hang.service().entry()).plus(OVERTIME)) > 0;
  }

  private static Duration limit(CatalogEntry entry) {
    return entry.checksTime().orElse(MAX_SILENCE).plus(TTL).plusSeconds(10);
  }
}
