package io.baton.jepsen.floating;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.trials.TrialLog;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Injects a seeded series of faults into one system. Each lab takes the next fault on its own
 * thread.
 */
final class FaultTrial {
  private record Step(int number, AddressFault fault, long seed) {}

  private final boolean isBaton;
  private final TrialLog log;
  private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
  private final FaultTable table = new FaultTable();

  FaultTrial(String system, FloatingIpOptions options, TrialLog log) {
    this.isBaton = system.equals("baton");
    this.log = log;
    Random random = new Random(options.seed());
    List<AddressFault> round = new ArrayList<>(List.of(AddressFault.values()));
    round.removeIf(fault -> !options.selected().contains(fault.id()));
    for (int i = 0; i < options.count(); i++) {
      if (i % round.size() == 0) {
        Collections.shuffle(round, random);
      }
      steps.add(new Step(i + 1, round.get(i % round.size()), random.nextLong()));
    }
  }

  String markdown() {
    return (isBaton ? "Baton" : "Keepalived") + "\n\n" + table.markdown() + "\n";
  }

  /** Starts the system in the lab, and returns the task that injects faults there. */
  Callable<Lab> prepare(Lab lab) throws InterruptedException {
    lab.startProbing();
    AddressManager manager =
        isBaton ? BatonGroup.startEverywhere(lab) : KeepalivedGroup.startEverywhere(lab);
    manager.awaitSettled();
    return () -> {
      run(lab, manager);
      return lab;
    };
  }

  private void run(Lab lab, AddressManager manager) throws InterruptedException {
    for (Step step = steps.poll(); step != null; step = steps.poll()) {
      String label =
          "%s %s, fault %d, %s"
              .formatted(
                  LocalTime.now(ZoneOffset.UTC).withNano(0),
                  lab.name(),
                  step.number(),
                  step.fault().id());
      try {
        FaultTable.Result result = measure(lab, manager, step.fault(), new Random(step.seed()));
        table.add(result);
        log.print("%s: %s", label, result.summary());
      } catch (IllegalStateException e) {
        log.recordViolation("%s: %s", label, e);
        break;
      }
    }
    lab.checkProbes(log);
    List<Duration> overlaps = lab.history().overlaps(Long.MIN_VALUE, Long.MAX_VALUE);
    if (isBaton && !overlaps.isEmpty()) {
      log.recordViolation("%s: an address answered from two machines for %s", lab.name(), overlaps);
    }
  }

  private static FaultTable.Result measure(
      Lab lab, AddressManager manager, AddressFault fault, Random random)
      throws InterruptedException {
    ProbeHistory history = lab.history();
    // Vary the time since the last renewal or advertisement.
    Thread.sleep(random.nextInt(1000));
    int holder = manager.awaitSettled();
    Duration duration = fault.duration(random);
    long start = System.nanoTime();
    FaultRepair repair = fault.inject(lab, manager, holder, random);
    Thread.sleep(duration.toMillis());
    if (fault.requiresFailover()) {
      Lab.awaitValue("another machine to take over", () -> history.failover(holder, start));
    }
    Optional<Duration> failover = history.failover(holder, start);
    repair.repair();
    // Observe what resumed and reconnected processes do, even if the addresses look settled.
    Thread.sleep(1000);
    manager.awaitSettled();
    long end = System.nanoTime();
    return new FaultTable.Result(
        fault, failover, history.overlaps(start, end), history.outages(start, end));
  }
}
