package io.baton.jepsen.machine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes where a process runs and how it is reached.
 *
 * @param bindHost the address that the process listens on
 * @param advertisedHost the name by which the other child processes reach it
 * @param harnessHost the address by which the harness reaches it, bypassing any network faults
 * @param apiPort the coordinator's API port. All three ports are 0 for an agent.
 * @param prefix a command prefix such as {@code nsenter}; may be empty
 * @param environment additional environment variables
 * @param jvmOptions additional JVM options
 */
public record ProcessLocation(
    String bindHost,
    String advertisedHost,
    String harnessHost,
    int apiPort,
    int httpPort,
    int raftPort,
    List<String> prefix,
    Map<String, String> environment,
    List<String> jvmOptions) {
  public ProcessLocation {
    prefix = List.copyOf(prefix);
    environment = Map.copyOf(environment);
    jvmOptions = List.copyOf(jvmOptions);
  }

  /** Returns the location of a coordinator on the loopback interface, without a proxy. */
  public static ProcessLocation loopback(List<Integer> ports) {
    String host = "127.0.0.1";
    return new ProcessLocation(
        host, host, host, ports.get(0), ports.get(1), ports.get(2), List.of(), Map.of(), List.of());
  }

  /** Returns the location of an agent on the loopback interface, without a proxy. */
  public static ProcessLocation loopback() {
    return loopback(List.of(0, 0, 0));
  }

  /** Returns a copy with another command prefix. */
  public ProcessLocation withPrefix(List<String> other) {
    return new ProcessLocation(
        bindHost,
        advertisedHost,
        harnessHost,
        apiPort,
        httpPort,
        raftPort,
        other,
        environment,
        jvmOptions);
  }

  /** Returns a copy with additional environment variables. */
  public ProcessLocation withEnvironment(Map<String, String> more) {
    Map<String, String> all = new TreeMap<>(environment);
    all.putAll(more);
    return new ProcessLocation(
        bindHost,
        advertisedHost,
        harnessHost,
        apiPort,
        httpPort,
        raftPort,
        prefix,
        all,
        jvmOptions);
  }
}
