package io.baton.jepsen.bench;

/** The metrics that the benchmark compares. */
public enum BenchmarkMetric {
  START("time to first write, empty cluster", "s", PreferredDirection.LESS),
  FAILOVER("failover after kill -9, minimum TTL", "s", PreferredDirection.LESS),
  FAILOVER_DEFAULT(
      "failover after kill -9, default settings, TTL 5 s", "s", PreferredDirection.LESS),
  FAILOVER_SUPERVISOR(
      "failover after kill -9 of baton run, or of a peer's client, TTL 5 s",
      "s",
      PreferredDirection.LESS),
  WITNESS_MEMORY("a member's default crash witness, resident", "MB", PreferredDirection.LESS),
  FAILOVER_WITNESS(
      "failover after kill -9, with an explicit witness, TTL 5 s", "s", PreferredDirection.LESS),
  EXPLICIT_WITNESS_MEMORY("an explicit crash witness, resident", "MB", PreferredDirection.LESS),
  PAUSE_KILLED_P50("write pause after the leader is killed, p50", "s", PreferredDirection.LESS),
  PAUSE_KILLED_P90("write pause after the leader is killed, p90", "s", PreferredDirection.LESS),
  PAUSE_FROZEN("longest write pause, leader frozen", "s", PreferredDirection.LESS),
  LOST("sessions lost in the two leader tests, of 200", "sessions", PreferredDirection.LESS),
  RESTART("time to first write after kill -9 of all nodes", "s", PreferredDirection.LESS),
  RESTART_LONG(
      "time to first write after kill -9 of all nodes, after a million writes",
      "s",
      PreferredDirection.LESS),
  HANDOVER_COLD("planned handover, p50, cold", "ms", PreferredDirection.LESS),
  HANDOVER("planned handover, p50, warm", "ms", PreferredDirection.LESS),
  EVENT_COLD("event delivery to 1,000 watchers, p99, cold", "ms", PreferredDirection.LESS),
  EVENT("event delivery to 1,000 watchers, p99, warm", "ms", PreferredDirection.LESS),
  COMMAND_COLD("durable write, one client, p50, cold", "ms", PreferredDirection.LESS),
  COMMAND("durable write, one client, p50, warm", "ms", PreferredDirection.LESS),
  COMMANDS_64_COLD("durable writes, 64 in flight, cold", "/s", PreferredDirection.MORE),
  COMMANDS_64("durable writes, 64 in flight, warm", "/s", PreferredDirection.MORE),
  COMMANDS_256_COLD("durable writes, 256 in flight, cold", "/s", PreferredDirection.MORE),
  COMMANDS_256("durable writes, 256 in flight, warm", "/s", PreferredDirection.MORE),
  READS_COLD("linearizable reads, 256 in flight, cold", "/s", PreferredDirection.MORE),
  READS("linearizable reads, 256 in flight, warm", "/s", PreferredDirection.MORE),
  JOINS_COLD("joins, 200 members, cold", "/s", PreferredDirection.MORE),
  JOINS("joins, 200 members, warm", "/s", PreferredDirection.MORE),
  KEEPALIVES("keepalives, 5,000 sessions with one in flight each", "/s", PreferredDirection.MORE),
  IDLE_CPU("idle CPU time per 10 s, no clients", "s", PreferredDirection.LESS),
  IDLE_CPU_200("idle CPU time per 10 s, 200 members", "s", PreferredDirection.LESS),
  IDLE_CPU_5000("idle CPU time per 10 s, 5,000 sessions", "s", PreferredDirection.LESS),
  FRESH_MEMORY_200("memory of a fresh cluster, 200 members", "MB", PreferredDirection.LESS),
  IDLE_MEMORY("memory after load, no clients", "MB", PreferredDirection.LESS),
  IDLE_MEMORY_200("memory after load, 200 members", "MB", PreferredDirection.LESS),
  IDLE_MEMORY_5000("memory after load, 5,000 sessions", "MB", PreferredDirection.LESS),
  EXPIRY("time beyond the TTL to expire 5,000 sessions", "s", PreferredDirection.LESS),
  LOST_OF_MOST("sessions lost while keeping 20,000 alive", "sessions", PreferredDirection.LESS),
  DEV("time to first write, baton server --dev", "s", PreferredDirection.LESS),
  LOCK("lock and unlock, one client, p50", "ms", PreferredDirection.LESS),
  LOCK_CONTENDED("one lock, four contenders", "/s", PreferredDirection.MORE),
  LOCKS_1024("locks on 1,024 names, 128 clients", "/s", PreferredDirection.MORE),
  HANDOVER_IN_TURNS("handover, p50", "ms", PreferredDirection.LESS),
  COMMAND_IN_TURNS("one client's write, p50", "ms", PreferredDirection.LESS),
  IDLE_CPU_IN_TURNS("CPU time per 10 s with 200 idle members", "s", PreferredDirection.LESS),
  MEMORY_IN_TURNS("memory with 200 idle members", "MB", PreferredDirection.LESS),
  HOST_START("one process becomes active in 1,000 groups", "s", PreferredDirection.LESS),
  HOST_START_GATHERING(
      "the same in new groups that wait 3 s for more members", "s", PreferredDirection.LESS),
  HOST_RESIGNS("that process gives up its 1,000 roles", "s", PreferredDirection.LESS),
  HOST_DRAINED("its host is drained, all groups at once", "s", PreferredDirection.LESS),
  HOST_LOST("its host is lost, TTL 10 s", "s", PreferredDirection.LESS),
  HOST_KILLED("it is killed; Baton has an explicit witness", "s", PreferredDirection.LESS),
  SITE_LOST("a site with 2,000 of 3,000 sessions is lost, TTL 10 s", "s", PreferredDirection.LESS),
  SITE_LOST_BUSY("that site is lost beside two busy loops", "s", PreferredDirection.LESS),
  JOIN_SEEN("a join reaches the last of 1,000 subscribers, p50", "ms", PreferredDirection.LESS),
  JOIN_SEEN_BY_CLIENTS(
      "a join reaches the last of 200 clients with one subscriber each, p50",
      "ms",
      PreferredDirection.LESS),
  ALL_SEE_ALL("500 subscribing members start and see each other", "s", PreferredDirection.LESS),
  DEATHS_SEEN("a subscriber sees 5,000 dead members go, TTL 10 s", "s", PreferredDirection.LESS),
  CHANGE_BYTES_GROWTH("bytes per change, 1,000 members against 100", "×", PreferredDirection.LESS),
  CHANGE_CPU_GROWTH("CPU time per change, 1,000 members against 100", "×", PreferredDirection.LESS),
  STOP_DISKS_STALL("all disks stall for 20 s, TTL 5 s", "s", PreferredDirection.LESS),
  STOP_DISKS_STALL_SHORTEST("all disks stall for 20 s, minimum TTL", "s", PreferredDirection.LESS),
  STOP_DISKS_SLOW("syncs take 1 s for 90 s, TTL 5 s", "s", PreferredDirection.LESS),
  STOP_DISKS_SLOW_SHORTEST("syncs take 1 s for 90 s, minimum TTL", "s", PreferredDirection.LESS),
  STOP_LEADER_KILLED("leader killed, minimum TTL", "s", PreferredDirection.LESS),
  STOP_LEADER_FROZEN("leader frozen for 10 s, minimum TTL", "s", PreferredDirection.LESS),
  STOP_LEADER_DISK("leader's disk stalls for 10 s, minimum TTL", "s", PreferredDirection.LESS),
  STOP_LEADER_UNREACHABLE("holder cut off from the leader, TTL 5 s", "s", PreferredDirection.LESS),
  STOP_SILENT_CONNECTIONS(
      "holder's connections dropped silently, TTL 5 s", "s", PreferredDirection.LESS),
  MACHINE_LOST("failover: holder's machine lost, minimum TTL", "s", PreferredDirection.LESS),
  MACHINE_LOST_SLOW(
      "failover: the same while syncs take 1 s, TTL 5 s", "s", PreferredDirection.LESS),
  HOLDER_DEADLOCKED("holder deadlocks, TTL 5 s, observed for 90 s", "s", PreferredDirection.LESS),
  HOLDER_HUNG(
      "holder hangs in a read, TTL 5 s, observed for 90 s; Baton has max-silence: 30s",
      "s",
      PreferredDirection.LESS);

  /** Whether lower or higher values are better. */
  enum PreferredDirection {
    LESS,
    MORE
  }

  final String title;
  final String unit;
  final PreferredDirection better;

  BenchmarkMetric(String title, String unit, PreferredDirection better) {
    this.title = title;
    this.unit = unit;
    this.better = better;
  }
}
