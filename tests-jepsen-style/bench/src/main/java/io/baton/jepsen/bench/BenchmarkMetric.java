package io.baton.jepsen.bench;

/** The metrics that the benchmark compares, each with Baton's target. */
public enum BenchmarkMetric {
  START("time to first write, empty cluster", "s", Better.LESS, 1, Reference.ZOOKEEPER),
  FAILOVER("failover after kill -9, minimum TTL", "s", Better.LESS, 1, Reference.BEST),
  PAUSE_KILLED("longest write pause, leader killed", "s", Better.LESS, 1 / 3.0, Reference.BEST),
  PAUSE_FROZEN("longest write pause, leader frozen", "s", Better.LESS, 1 / 3.0, Reference.BEST),
  LOST("sessions lost in the two leader tests, of 200", "", Better.LESS, 0, Reference.NONE),
  RESTART(
      "time to first write after kill -9 of all nodes", "s", Better.LESS, 1, Reference.ZOOKEEPER),
  RESTART_LONG(
      "time to first write after kill -9 of all nodes, after a million writes",
      "s",
      Better.LESS,
      1,
      Reference.ZOOKEEPER),
  HANDOVER_COLD("planned handover, p50, cold", "ms", Better.LESS, 1, Reference.BEST),
  HANDOVER("planned handover, p50, warm", "ms", Better.LESS, 1, Reference.BEST),
  EVENT_COLD("event delivery to 1,000 watchers, p99, cold", "ms", Better.LESS, 1, Reference.BEST),
  EVENT("event delivery to 1,000 watchers, p99, warm", "ms", Better.LESS, 1, Reference.BEST),
  COMMAND_COLD("durable write, one client, p50, cold", "ms", Better.LESS, 1.5, Reference.ETCD),
  COMMAND("durable write, one client, p50, warm", "ms", Better.LESS, 1.5, Reference.ETCD),
  COMMANDS_64_COLD("durable writes, 64 in flight, cold", "/s", Better.MORE, 1.5, Reference.BEST),
  COMMANDS_64("durable writes, 64 in flight, warm", "/s", Better.MORE, 1.5, Reference.BEST),
  COMMANDS_256_COLD("durable writes, 256 in flight, cold", "/s", Better.MORE, 1.5, Reference.BEST),
  COMMANDS_256("durable writes, 256 in flight, warm", "/s", Better.MORE, 1.5, Reference.BEST),
  READS_COLD("linearizable reads, 256 in flight, cold", "/s", Better.MORE, 1.5, Reference.BEST),
  READS("linearizable reads, 256 in flight, warm", "/s", Better.MORE, 1.5, Reference.BEST),
  JOINS("joins, 200 members", "/s", Better.MORE, 1.5, Reference.BEST),
  KEEPALIVES(
      "keepalives, 5,000 sessions with one in flight each", "/s", Better.MORE, 2, Reference.BEST),
  IDLE_CPU("idle CPU time per 10 s, no clients", "s", Better.LESS, 1, Reference.ZOOKEEPER),
  IDLE_CPU_200("idle CPU time per 10 s, 200 members", "s", Better.LESS, 1, Reference.ZOOKEEPER),
  IDLE_CPU_5000("idle CPU time per 10 s, 5,000 sessions", "s", Better.LESS, 1, Reference.ZOOKEEPER),
  IDLE_MEMORY("idle memory, no clients", "MB", Better.LESS, 1, Reference.ZOOKEEPER),
  IDLE_MEMORY_200("idle memory, 200 members", "MB", Better.LESS, 1, Reference.ZOOKEEPER),
  IDLE_MEMORY_5000("idle memory, 5,000 sessions", "MB", Better.LESS, 1, Reference.ZOOKEEPER),
  EXPIRY("time beyond the TTL to expire 5,000 sessions", "s", Better.LESS, 1, Reference.BEST),
  LOST_OF_MOST("sessions lost while keeping 20,000 alive", "", Better.LESS, 0, Reference.NONE),
  DEV("time to first write, baton server --dev", "s", Better.LESS, 1.5, Reference.NONE),
  VERSION("CPU time of baton version", "s", Better.LESS, 0.2, Reference.NONE),
  STATUS("CPU time of baton status", "s", Better.LESS, 0.5, Reference.NONE);

  /** Whether lower or higher values are better. */
  enum Better {
    LESS,
    MORE
  }

  /** The system whose result Baton's target is relative to. */
  enum Reference {
    ETCD,
    ZOOKEEPER,
    BEST,
    /** The target is an absolute value. */
    NONE
  }

  final String title;
  final String unit;
  final Better better;
  final double factor;
  final Reference reference;

  /**
   * Defines a row of the results table.
   *
   * @param factor the limit for Baton's result, as a multiple of the reference system's result, or
   *     as an absolute value if there is no reference system
   */
  BenchmarkMetric(String title, String unit, Better better, double factor, Reference reference) {
    this.title = title;
    this.unit = unit;
    this.better = better;
    this.factor = factor;
    this.reference = reference;
  }

  /** Returns whether Baton's result meets the target, given the reference system's result. */
  boolean isMet(double value, double reference) {
    return better == Better.LESS ? value <= factor * reference : value >= factor * reference;
  }
}
