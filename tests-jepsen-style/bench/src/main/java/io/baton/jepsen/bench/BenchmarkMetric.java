package io.baton.jepsen.bench;

/** The metrics that the benchmark compares. */
public enum BenchmarkMetric {
  START("time to first write, empty cluster", "s", Better.LESS),
  FAILOVER("failover after kill -9, minimum TTL", "s", Better.LESS),
  PAUSE_KILLED("longest write pause, leader killed", "s", Better.LESS),
  PAUSE_FROZEN("longest write pause, leader frozen", "s", Better.LESS),
  LOST("sessions lost in the two leader tests, of 200", "", Better.LESS),
  RESTART(
      "time to first write after kill -9 of all nodes", "s", Better.LESS),
  RESTART_LONG(
      "time to first write after kill -9 of all nodes, after a million writes",
      "s",
      Better.LESS),
  HANDOVER_COLD("planned handover, p50, cold", "ms", Better.LESS),
  HANDOVER("planned handover, p50, warm", "ms", Better.LESS),
  EVENT_COLD("event delivery to 1,000 watchers, p99, cold", "ms", Better.LESS),
  EVENT("event delivery to 1,000 watchers, p99, warm", "ms", Better.LESS),
  COMMAND_COLD("durable write, one client, p50, cold", "ms", Better.LESS),
  COMMAND("durable write, one client, p50, warm", "ms", Better.LESS),
  COMMANDS_64_COLD("durable writes, 64 in flight, cold", "/s", Better.MORE),
  COMMANDS_64("durable writes, 64 in flight, warm", "/s", Better.MORE),
  COMMANDS_256_COLD("durable writes, 256 in flight, cold", "/s", Better.MORE),
  COMMANDS_256("durable writes, 256 in flight, warm", "/s", Better.MORE),
  READS_COLD("linearizable reads, 256 in flight, cold", "/s", Better.MORE),
  READS("linearizable reads, 256 in flight, warm", "/s", Better.MORE),
  JOINS("joins, 200 members", "/s", Better.MORE),
  KEEPALIVES(
      "keepalives, 5,000 sessions with one in flight each", "/s", Better.MORE),
  IDLE_CPU("idle CPU time per 10 s, no clients", "s", Better.LESS),
  IDLE_CPU_200("idle CPU time per 10 s, 200 members", "s", Better.LESS),
  IDLE_CPU_5000("idle CPU time per 10 s, 5,000 sessions", "s", Better.LESS),
  IDLE_MEMORY("idle memory, no clients", "MB", Better.LESS),
  IDLE_MEMORY_200("idle memory, 200 members", "MB", Better.LESS),
  IDLE_MEMORY_5000("idle memory, 5,000 sessions", "MB", Better.LESS),
  EXPIRY("time beyond the TTL to expire 5,000 sessions", "s", Better.LESS),
  LOST_OF_MOST("sessions lost while keeping 20,000 alive", "", Better.LESS),
  DEV("time to first write, baton server --dev", "s", Better.LESS),
  VERSION("CPU time of baton version", "s", Better.LESS),
  STATUS("CPU time of baton status", "s", Better.LESS);

  /** Whether lower or higher values are better. */
  enum Better {
    LESS,
    MORE
  }

  final String title;
  final String unit;
  final Better better;

  BenchmarkMetric(String title, String unit, Better better) {
    this.title = title;
    this.unit = unit;
    this.better = better;
  }
}
