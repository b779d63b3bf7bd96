package io.baton.jepsen.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The configuration of {@link AgentMain}, which is passed as {@code name=value} arguments.
 *
 * @param endpoints the coordinators' addresses, as host:port
 * @param host the test host that runs the process; it identifies the process's writes and log file
 * @param register the address of the {@link FencedRegister}, as host:port
 * @param pauseMillis the threshold above which a stall is reported as a pause
 * @param writeMillis the interval between writes while the service considers itself active, or 0 to
 *     write only on activation and on command
 * @param stateDirectory the directory used for proof of death, or empty for none
 * @param stopMillis the minimum time that the service takes to stop
 * @param faultPercent the percentage of callbacks that are slow or fail
 * @param shardWeight the member's weight in a sharded group, or 0 if the group is not sharded
 * @param machine the host name to report to the cluster, or empty for none
 * @param zone the zone to report to the cluster, or empty for none
 * @param peerHost the address on which to listen for other members of the group, or empty for none
 * @param replica whether the service reports a replication position
 * @param checked whether the service has health checks
 */
public record AgentArguments(
    List<String> endpoints,
    String group,
    String member,
    String host,
    String register,
    long pauseMillis,
    long writeMillis,
    String stateDirectory,
    long stopMillis,
    int faultPercent,
    int shardWeight,
    String machine,
    String zone,
    String peerHost,
    boolean replica,
    boolean checked) {
  public AgentArguments {
    endpoints = List.copyOf(endpoints);
  }

  /** Returns the arguments for a service that writes only on activation and on command. */
  public static AgentArguments withoutPeriodicWrites(
      List<String> endpoints, String group, String member, String register, long pauseMillis) {
    return simple(endpoints, group, member, register, pauseMillis, 0);
  }

  /** Returns the arguments for a sharded service. */
  public static AgentArguments shards(
      List<String> endpoints, String group, String member, String register, int weight) {
    return simple(endpoints, group, member, register, Integer.MAX_VALUE, weight);
  }

  private static AgentArguments simple(
      List<String> endpoints,
      String group,
      String member,
      String register,
      long pauseMillis,
      int shardWeight) {
    return new AgentArguments(
        endpoints,
        group,
        member,
        member,
        register,
        pauseMillis,
        0,
        "",
        0,
        0,
        shardWeight,
        "",
        "",
        "",
        false,
        false);
  }

  List<String> toArgs() {
    Map<String, Object> all = new TreeMap<>();
    all.put("endpoints", String.join(",", endpoints));
    all.put("group", group);
    all.put("member", member);
    all.put("host", host);
    all.put("register", register);
    all.put("pause-millis", pauseMillis);
    all.put("write-millis", writeMillis);
    all.put("state-directory", stateDirectory);
    all.put("leave-millis", stopMillis);
    all.put("trouble-percent", faultPercent);
    all.put("shard-weight", shardWeight);
    all.put("machine", machine);
    all.put("zone", zone);
    all.put("peer-host", peerHost);
    all.put("replica", replica);
    all.put("checked", checked);
    List<String> args = new ArrayList<>();
    all.forEach((name, value) -> args.add(name + "=" + value));
    return args;
  }

  static AgentArguments parse(String[] args) {
    Map<String, String> all = new TreeMap<>();
    for (String arg : args) {
      String[] pair = arg.split("=", 2);
      all.put(pair[0], pair[1]);
    }
    return new AgentArguments(
        List.of(value(all, "endpoints").split(",", -1)),
        value(all, "group"),
        value(all, "member"),
        value(all, "host"),
        value(all, "register"),
        Long.parseLong(value(all, "pause-millis")),
        Long.parseLong(value(all, "write-millis")),
        value(all, "state-directory"),
        Long.parseLong(value(all, "leave-millis")),
        Integer.parseInt(value(all, "trouble-percent")),
        Integer.parseInt(value(all, "shard-weight")),
        value(all, "machine"),
        value(all, "zone"),
        value(all, "peer-host"),
        Boolean.parseBoolean(value(all, "replica")),
        Boolean.parseBoolean(value(all, "checked")));
  }

  private static String value(Map<String, String> all, String name) {
    String value = all.get(name);
    if (value == null) {
      throw new IllegalArgumentException(name + "= is missing");
    }
    return value;
  }
}
