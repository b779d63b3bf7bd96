package io.baton.proxy;

import java.util.concurrent.atomic.LongAdder;

/** The counters behind the metrics of one proxy port. Thread-safe. */
final class ProxyCounters {
  final LongAdder routed = new LongAdder();
  final LongAdder timedOut = new LongAdder();
  final LongAdder rejected = new LongAdder();
  final LongAdder abandoned = new LongAdder();
  final LongAdder overflowed = new LongAdder();
  final LongAdder held = new LongAdder();
  final LongAdder connectFailures = new LongAdder();
  final LongAdder disconnects = new LongAdder();
  final LongAdder bytesToMembers = new LongAdder();
  final LongAdder bytesToClients = new LongAdder();
}
