package io.baton.jepsen.spring;

import java.util.Arrays;
import java.util.Locale;

/** One way to run the example: the Boot version, the kind of threads, and whether it is guarded. */
enum ExampleVariant {
  BOOT3_PLATFORM(3, false),
  BOOT4_VIRTUAL(4, true),
  /** Replaces the starter with {@link UnguardedLeaderCheck}, and must show damage. */
  CONTROL(3, false),
  BOOT3_VIRTUAL(3, true),
  BOOT4_PLATFORM(4, false);

  final int boot;
  final boolean virtualThreads;

  ExampleVariant(int boot, boolean virtualThreads) {
    this.boot = boot;
    this.virtualThreads = virtualThreads;
  }

  static ExampleVariant parse(String label) {
    return Arrays.stream(values())
        .filter(variant -> variant.label().equals(label))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown variant: " + label));
  }

  /** Returns the name of the variant, which also names its group, database, topic and queues. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean isGuarded() {
    return this != CONTROL;
  }
}
