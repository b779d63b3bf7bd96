package io.baton.jepsen.hangs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Causes four hangs of the catalog at once. The README's worker deadlocks in a group without {@code
 * max-silence}. With that setting, a Python client reads without a timeout, a daemon stops feeding
 * its watchdog, and a server without a standby stops responding to its check.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.NAMESPACES, Need.PYTHON})
@WithTestbed
final class CommonHangsIT {
  private static final String DEADLOCK = "java-monitors";
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Duration MAX_SILENCE = Duration.ofSeconds(6);

  @Test
  void eachServiceWorksAgainAndTheHistoryNamesTheHang(Testbed testbed) throws Exception {
    List<CatalogEntry> entries =
        CatalogEntry.read("hangs.yaml", DEADLOCK + "|python-read|run-watchdog|alone-idle-client");
    testbed.startCluster(1);
    List<CatalogService> services =
        entries.stream()
            .map(entry -> new CatalogService(testbed, entry, entry.name(), settings(entry)))
            .toList();
    CatalogPrograms programs = new CatalogPrograms(testbed, entries);
    assertThat(CatalogService.startAll(testbed, programs, services)).isEmpty();

    List<Hang> hangs = new ArrayList<>();
    for (CatalogService service : services) {
      hangs.add(Hang.cause(testbed, service));
    }

    assertThat(hangs).hasSize(4);
    for (Hang hang : hangs) {
      CatalogService service = hang.service();
      service.await("the work to resume", () -> hang.outage().isPresent());
      assertThat(hang.isNamedInHistory()).as("%s is named", service.name()).isTrue();
      assertThat(service.work().overlaps()).as("%s overlaps", service.name()).isFalse();
    }
  }

  private static Map<Object, Object> settings(CatalogEntry entry) {
    if (entry.name().equals(DEADLOCK)) {
      return entry.settings(TTL);
    }
    Map<Object, Object> settings = entry.settings(TTL, MAX_SILENCE);
    settings.put("demote-deadline", "2s");
    return settings;
  }
}
