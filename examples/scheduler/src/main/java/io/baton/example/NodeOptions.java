package io.baton.example;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.health.CheckSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The command-line options that all nodes share. This record also builds the agent from them.
 *
 * <ul>
 *   <li>{@code --member}: the member id (required)
 *   <li>{@code --group}: the group (default {@code jobs})
 *   <li>{@code --endpoints}: the coordinators (default: {@code BATON_ENDPOINTS}, or else a
 *       coordinator on this machine)
 *   <li>{@code --address}: the address that clients connect to
 *   <li>{@code --host}, {@code --zone}: the location of the node
 *   <li>{@code --weight}: the member's share of a sharded group (default 1)
 *   <li>{@code --state-dir}: the agent's state directory
 *   <li>{@code --peers}: the host:port at which other members reach this one
 *   <li>{@code --trouble-dir}: the directory for {@link InjectedFaults}
 * </ul>
 */
record NodeOptions(CommandLineArguments arguments) {
  /** The name of the loop that must report progress; see {@link AgentBuilder#progress}. */
  static final String LOOP = "work";

  private static final Set<String> NAMES =
      Set.of(
          "--member",
          "--group",
          "--endpoints",
          "--address",
          "--host",
          "--zone",
          "--weight",
          "--state-dir",
          "--peers",
          "--trouble-dir");

  /**
   * The longest allowed gap between heartbeats. It tolerates a short pause of the machine; after a
   * much longer one, the lease has expired anyway.
   */
  private static final Duration LOOP_MAX_AGE = Duration.ofSeconds(5);

  private static final CheckSettings CHECK_SETTINGS =
      CheckSettings.DEFAULT.every(Duration.ofMillis(500));

  /**
   * Parses the common options, and the additional ones of this kind of node.
   *
   * @throws IllegalArgumentException if an option is unknown, or has no value
   */
  static NodeOptions parse(String[] args, Set<String> extraOptions) {
    Set<String> known = new TreeSet<>(NAMES);
    known.addAll(extraOptions);
    return new NodeOptions(CommandLineArguments.parse(args, known));
  }

  String member() {
    return arguments.required("--member");
  }

  String group() {
    return arguments.orElse("--group", "jobs");
  }

  /** Returns an agent builder that is fully configured except for the listener. */
  AgentBuilder agent() {
    AgentBuilder builder =
        Agent.builder()
            .endpoints(endpoints())
            .zone(arguments.orElse("--zone", ""))
            .group(group())
            .member(member())
            .address(arguments.orElse("--address", ""))
            .weight(arguments.number("--weight", 1))
            .progress(LOOP, LOOP_MAX_AGE);
    String host = arguments.orNull("--host");
    if (host != null) {
      builder.host(host);
    }
    String stateDir = arguments.orNull("--state-dir");
    if (stateDir != null) {
      builder.stateDirectory(Path.of(stateDir));
    }
    String peers = arguments.orNull("--peers");
    if (peers != null) {
      builder.peers(peers);
    }
    faults().ifPresent(t -> builder.check("disk", t.check(), CHECK_SETTINGS).onResync(t::copy));
    return builder;
  }

  /** Blocks while a hang is injected. Loops call this on each iteration, before their heartbeat. */
  void hangIfInjected() {
    faults().ifPresent(InjectedFaults::hangIfInjected);
  }

  private Optional<InjectedFaults> faults() {
    return Optional.ofNullable(arguments.orNull("--trouble-dir"))
        .map(Path::of)
        .map(InjectedFaults::new);
  }

  private String endpoints() {
    return arguments.orElse(
        "--endpoints", System.getenv().getOrDefault("BATON_ENDPOINTS", "127.0.0.1:7000"));
  }
}
