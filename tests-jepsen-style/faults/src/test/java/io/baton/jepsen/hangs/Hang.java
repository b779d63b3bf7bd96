package io.baton.jepsen.hangs;

import io.baton.jepsen.hangs.CatalogEntry.Fault;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.testbed.Testbed;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** A hang that the test has caused in a working service, and what has followed from it. */
final class Hang {
  /** No program of the catalog that can hang pauses for so long while it works. */
  private static final Duration SILENCE = Duration.ofSeconds(10);

  private final Testbed testbed;
  private final CatalogService service;
  private final Set<WorkRecords.Worker> earlierWorkers;
  private final WorkRecords.Worker holder;
  private final Machine victim;
  private final long startMillis = System.currentTimeMillis();

  private Hang(Testbed testbed, CatalogService service) {
    this.testbed = testbed;
    this.service = service;
    WorkRecords work = service.work();
    earlierWorkers = work.workers();
    holder = work.newest().get(0).worker();
    victim =
        service.machine(service.entry().fault() == Fault.PROMOTION ? standby() : holder.member());
  }

  /** Causes the service's hang. For {@link Fault#FREEZE}, the caller then freezes the disk. */
  static Hang cause(Testbed testbed, CatalogService service) throws IOException {
    Hang hang = new Hang(testbed, service);
    switch (service.entry().fault()) {
      case TRIGGER -> hang.victim.write("trigger", "");
      case DEMOTION, PROMOTION -> {
        hang.victim.write("trigger", "");
        service.group().switchoverTo(hang.standby());
      }
      case STOP -> Signals.send("STOP", service.process(hang.holder).pid());
      case IDLE_CLIENT -> testbed.closeAfterwards(new Socket(hang.victim.address(), 8080));
      case FREEZE -> {}
    }
    return hang;
  }

  CatalogService service() {
    return service;
  }

  /** Returns the member that was working when the hang began. */
  String holder() {
    return holder.member();
  }

  String standby() {
    return holder.member().equals("a") ? "b" : "a";
  }

  Duration age() {
    return Duration.ofMillis(System.currentTimeMillis() - startMillis);
  }

  /** Returns the time from the fault until the service worked again, if it does. */
  Optional<Duration> outage() {
    return service
        .work()
        .resumedAfter(earlierWorkers, service.entry().slots())
        .map(millis -> Duration.ofMillis(millis - startMillis));
  }

  /** Returns whether the fault has taken effect, and the work has moved or stopped. */
  boolean hasOccurred() {
    long recent = System.currentTimeMillis() - SILENCE.toMillis();
    return !Files.exists(victim.directory().resolve("trigger"))
        && (outage().isPresent()
            || service.work().newest().values().stream().anyMatch(line -> line.millis() < recent));
  }

  /** Returns whether {@code baton history} names the function or the system call that hangs. */
  boolean isNamedInHistory() throws InterruptedException {
    String history = testbed.shell().run("baton history --timeout 1m -n 1000 " + service.name());
    return service.entry().evidence().matcher(history.replace(service.name(), "")).find();
  }

  /** Lets the peer respond to the request that it has left unanswered. */
  void wake() throws IOException {
    Files.delete(victim.directory().resolve("held"));
  }
}
