package io.baton.jepsen.payments;

import static org.awaitility.Awaitility.await;

import io.baton.jepsen.net.FaultRepair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** Freezes and kills one instance at a time, mostly inside its work, and counts these faults. */
final class RandomFaults {
  /** The group's default. */
  private static final int TTL_MILLIS = 5_000;

  private final PaymentService service;
  private final Random random;
  private final Map<String, Integer> counts = new TreeMap<>();
  private final List<Way> deck = new ArrayList<>();

  RandomFaults(PaymentService service, long seed) {
    this.service = service;
    this.random = new Random(seed);
  }

  Map<String, Integer> counts() {
    return counts;
  }

  /** Causes one fault, and repairs it. */
  void next() throws Exception {
    Thread.sleep(random.nextInt(3_000));
    Instance anyone = service.instances().get(random.nextInt(2));
    switch (random.nextInt(10)) {
      case 0 -> {
        count("kill at any time");
        anyone.kill();
        anyone.start();
      }
      case 1 -> killInside(nextWay());
      case 2, 3 -> {
        count("freeze at any time");
        FaultRepair freeze = anyone.freeze();
        // Around the TTL, the instance resumes while its successor is claiming.
        Thread.sleep(TTL_MILLIS - 1_000 + random.nextInt(4_000));
        freeze.repair();
      }
      default -> freezeInside(nextWay());
    }
  }

  /** Returns the ways in random order, but equally often. */
  private Way nextWay() {
    if (deck.isEmpty()) {
      deck.addAll(List.of(Way.values()));
    }
    return deck.remove(random.nextInt(deck.size()));
  }

  private void killInside(Way way) throws Exception {
    count("kill inside " + way);
    Instance victim = holdInside(way);
    victim.kill();
    release(way);
    victim.start();
  }

  /** The freeze lasts until the other instance has paid the orders that the victim has read. */
  private void freezeInside(Way way) throws Exception {
    count("freeze inside " + way);
    Instance victim = holdInside(way);
    Instance other = service.otherThan(victim);
    FaultRepair freeze = victim.freeze();
    long paid = service.orders().payments(way, other);
    release(way);
    await(other + " to pay by " + way + " while " + victim + " is frozen")
        .atMost(Instance.TIMEOUT)
        .until(() -> service.orders().payments(way, other) > paid);
    Thread.sleep(random.nextInt(1_000));
    freeze.repair();
  }

  /** Returns the instance that has read unpaid orders, and has yet to pay them. */
  private Instance holdInside(Way way) throws IOException {
    for (Instance instance : service.instances()) {
      instance.hold(way);
    }
    return await("an instance to work by " + way)
        .atMost(Instance.TIMEOUT)
        .until(
            () -> service.instances().stream().filter(each -> each.isHolding(way)).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private void release(Way way) throws IOException {
    for (Instance instance : service.instances()) {
      instance.release(way);
    }
  }

  private void count(String fault) {
    counts.merge(fault, 1, Integer::sum);
  }
}
