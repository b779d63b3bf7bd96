package io.baton.jepsen.bench;

/** What is compared, and how Baton is to do beside the others. */
public enum BenchmarkMetric {
  START("start of an empty cluster to the first write", "s", Better.LESS, 1, Rival.ZOOKEEPER),
  FAILOVER("failover of a killed active, shortest TTL", "s", Better.LESS, 1, Rival.BEST),
  PAUSE_KILLED("longest pause of writes, leader killed", "s", Better.LESS, 1 / 3.0, Rival.BEST),
  PAUSE_FROZEN("longest pause of writes, leader frozen", "s", Better.LESS, 1 / 3.0, Rival.BEST),
  LOST("sessions lost by that, of 200", "", Better.LESS, 0, Rival.NOBODY),
  RESTART("restart after kill -9 of all to the first write", "s", Better.LESS, 1, Rival.ZOOKEEPER),
  RESTART_LONG("the same after a million commands", "s", Better.LESS, 1, Rival.ZOOKEEPER),
  HANDOVER_COLD("handover, cold", "ms", Better.LESS, 1, Rival.BEST),
  HANDOVER("handover, warm", "ms", Better.LESS, 1, Rival.BEST),
  EVENT_COLD("event to 1,000 watchers, p99, cold", "ms", Better.LESS, 1, Rival.BEST),
  EVENT("event to 1,000 watchers, p99, warm", "ms", Better.LESS, 1, Rival.BEST),
  COMMAND_COLD("durable command, one client, p50, cold", "ms", Better.LESS, 1.5, Rival.ETCD),
  COMMAND("durable command, one client, p50, warm", "ms", Better.LESS, 1.5, Rival.ETCD),
  COMMANDS_64_COLD("durable commands, 64 outstanding, cold", "/s", Better.MORE, 1.5, Rival.BEST),
  COMMANDS_64("durable commands, 64 outstanding, warm", "/s", Better.MORE, 1.5, Rival.BEST),
  COMMANDS_256_COLD("durable commands, 256 outstanding, cold", "/s", Better.MORE, 1.5, Rival.BEST),
  COMMANDS_256("durable commands, 256 outstanding, warm", "/s", Better.MORE, 1.5, Rival.BEST),
  READS_COLD("linearizable reads, 256 outstanding, cold", "/s", Better.MORE, 1.5, Rival.BEST),
  READS("linearizable reads, 256 outstanding, warm", "/s", Better.MORE, 1.5, Rival.BEST),
  JOINS("200 members joining", "/s", Better.MORE, 1.5, Rival.BEST),
  KEEPALIVES(
      "keepalives of 5,000 sessions, one outstanding each", "/s", Better.MORE, 2, Rival.BEST),
  IDLE_CPU("idle: processor time in 10 s", "s", Better.LESS, 1, Rival.ZOOKEEPER),
  IDLE_CPU_200("the same with 200 members", "s", Better.LESS, 1, Rival.ZOOKEEPER),
  IDLE_CPU_5000("the same with 5,000 sessions", "s", Better.LESS, 1, Rival.ZOOKEEPER),
  IDLE_MEMORY("idle: memory", "MB", Better.LESS, 1, Rival.ZOOKEEPER),
  IDLE_MEMORY_200("the same with 200 members", "MB", Better.LESS, 1, Rival.ZOOKEEPER),
  IDLE_MEMORY_5000("the same with 5,000 sessions", "MB", Better.LESS, 1, Rival.ZOOKEEPER),
  EXPIRY(
      "5,000 sessions fall silent: the last is gone, after its TTL",
      "s",
      Better.LESS,
      1,
      Rival.BEST),
  LOST_OF_MOST("sessions lost, of 20,000 that are kept alive", "", Better.LESS, 0, Rival.NOBODY),
  DEV("baton server --dev to the first write", "s", Better.LESS, 1.5, Rival.NOBODY),
  VERSION("baton version: processor time", "s", Better.LESS, 0.2, Rival.NOBODY),
  STATUS("baton status: processor time", "s", Better.LESS, 0.5, Rival.NOBODY);

  /** Which way is up. */
  enum Better {
    LESS,
    MORE
  }

  /** Whom Baton is measured against. */
  enum Rival {
    ETCD,
    ZOOKEEPER,
    BEST,
    /** The target is a figure itself. */
    NOBODY
  }

  final String title;
  final String unit;
  final Better better;
  final double factor;
  final Rival rival;

  /**
   * A row of the table.
   *
   * @param factor Baton's figure is to be at most, or at least, so many times the rival's; that
   *     itself without a rival
   */
  BenchmarkMetric(String title, String unit, Better better, double factor, Rival rival) {
    this.title = title;
    this.unit = unit;
    this.better = better;
    this.factor = factor;
    this.rival = rival;
  }

  /** Whether Baton's figure is good enough beside the rival's. */
  boolean isMet(double figure, double rival) {
    return better == Better.LESS ? figure <= factor * rival : figure >= factor * rival;
  }
}
