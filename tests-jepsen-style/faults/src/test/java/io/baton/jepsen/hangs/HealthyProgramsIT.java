package io.baton.jepsen.hangs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.BusyLoops;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs all healthy programs of the catalog beside two busy loops per core. Each runs with the
 * default settings and, unless it is silent for 30 s, also with the settings of {@link
 * HangCatalogIT}. No role may change, and the status may have nothing but notes, apart from the
 * warnings that {@code max-silence} cannot watch a program, and that a silent one is silent.
 *
 * <p>The system properties are {@code minutes}, {@code loopsPerCore}, and {@code cases}, which is a
 * regular expression for the programs' names.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.NAMESPACES, Need.PYTHON, Need.NODE, Need.GO})
@WithTestbed
@Isolated
final class HealthyProgramsIT {
  private static final Duration TTL = Duration.ofSeconds(30);
  private static final Duration MAX_SILENCE = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  /** Even the idle consumers get a message within this time. */
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(3);

  @Test
  void noRoleChangesAndTheStatusHasNoWarning(Testbed testbed) throws Exception {
    List<CatalogEntry> entries =
        CatalogEntry.read("healthy.yaml", System.getProperty("cases", ".*"));
    assertThat(entries).as("selected programs").isNotEmpty();
    // One program syncs all the time, so the coordinator needs a disk of its own.
    testbed.machine("n1").withSmallDisk(8_192);
    testbed.startCluster(1);
    List<CatalogService> services = services(testbed, entries);
    CatalogPrograms programs = new CatalogPrograms(testbed, entries);
    SoftAssertions softly = new SoftAssertions();
    softly
        .assertThat(CatalogService.startAll(testbed, programs, services))
        .as("services that did not start")
        .isEmpty();

    testbed.closeAfterwards(BusyLoops.perCore(Integer.getInteger("loopsPerCore", 2)));
    Instant end = Instant.now().plus(Duration.ofMinutes(Integer.getInteger("minutes", 30)));
    Set<String> statusLines = new LinkedHashSet<>();
    int polls = 0;
    int failedPolls = 0;
    while (Instant.now().isBefore(end)) {
      Thread.sleep(POLL_INTERVAL.toMillis());
      String status =
          testbed
              .shell()
              .run(
                  "baton status --check --ignore insecure,check-not-run,work-silent --timeout 1m"
                      + " || echo exit $?");
      polls++;
      failedPolls += status.lines().anyMatch(line -> line.startsWith("exit ")) ? 1 : 0;
      status.lines().filter(statusLines::add).forEach(System.out::println);
    }

    System.out.printf(
        "%d groups; %d of %d polls found a problem.%n", services.size(), failedPolls, polls);
    softly.assertThat(failedPolls).as("polls with more than notes; see the log").isZero();
    softly
        .assertThat(statusLines)
        .filteredOn(line -> line.contains("unusually silent"))
        .as("warnings about programs that are never silent")
        .allMatch(line ->
            entries.stream().anyMatch(each -> each.isSilent() && line.contains(each.name())));
    long recent = System.currentTimeMillis() - LONGEST_PAUSE.toMillis();
    for (CatalogService service : services) {
      WorkRecords work = service.work();
      softly.assertThat(work.workers()).as("workers of %s", service.name()).hasSize(1);
      softly
          .assertThat(work.newest().values())
          .as("newest work of %s", service.name())
          .allMatch(line -> line.millis() > recent);
      softly
          .assertThat(testbed.operator().history().list(service.name()))
          .filteredOn(event -> event.getType().equals("LEASE_GRANTED"))
          .as("grants in %s", service.name())
          .hasSize(1);
    }
    softly.assertAll();
  }

  private static List<CatalogService> services(Testbed testbed, List<CatalogEntry> entries) {
    List<CatalogService> services = new ArrayList<>();
    for (CatalogEntry entry : entries) {
      services.add(new CatalogService(testbed, entry, entry.name(), entry.settings(TTL)));
      if (!entry.isSilent()) {
        services.add(
            new CatalogService(
                testbed, entry, entry.name() + "-watched", entry.settings(TTL, MAX_SILENCE)));
      }
    }
    return services;
  }
}
