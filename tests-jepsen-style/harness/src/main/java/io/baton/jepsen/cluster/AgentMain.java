package io.baton.jepsen.cluster;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Lease;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * A test service that embeds the agent. It raises the fence of a {@link FencedRegister} when it
 * becomes active, and prints each {@link AgentEvent} to standard output.
 *
 * <p>{@link AgentArguments} describes the arguments. The service reads commands from standard
 * input, one per line, and exits when the input is closed:
 *
 * <ul>
 *   <li>{@code assert} and {@code write} use the most recently granted lease, even if it has ended.
 *   <li>{@code resign} gives up the member's leases.
 *   <li>{@code ill} makes the health check fail, and {@code hang} stalls the monitored loop. {@code
 *       well} undoes both. These commands need a service with health checks.
 *   <li>{@code close} shuts down gracefully.
 * </ul>
 */
public final class AgentMain {
  /** The system property with the port on which the agent listens for other members. */
  static final String PEER_PORT = "member.peer-port";

  private final AgentArguments arguments;
  private final EventPrinter events;
  private final RegisterClient register;
  private final FencedService service;
  private final SimulatedHealth health;
  private final AgentExtension extension;

  private AgentMain(
      AgentArguments arguments,
      EventPrinter events,
      BiFunction<AgentArguments, RegisterClient, AgentExtension> extensionFactory) {
    this.arguments = arguments;
    this.events = events;
    this.register =
        new RegisterClient(
            arguments.register(),
            FencedRegister.writer(arguments.host(), ProcessHandle.current().pid()));
    this.extension = extensionFactory.apply(arguments, register);
    this.health = new SimulatedHealth(events);
    this.service =
        new FencedService(
            events, register, extension, arguments.stopMillis(), arguments.faultPercent());
  }

  /**
   * Runs until it receives {@code close} or standard input is closed. There is no crash witness,
   * because the tests that kill this process check the expiry of its leases.
   */
  public static void main(String[] args) throws IOException {
    run(args, AgentMain::withoutWitness, (arguments, register) -> AgentExtension.NONE);
  }

  private static AgentBuilder withoutWitness() {
    AgentBuilder builder = Agent.builder();
    try {
      builder.crashWitness(false);
    } catch (NoSuchMethodError release060) {
      // That release has no witness by default.
    }
    return builder;
  }

  static void run(
      String[] args,
      Supplier<AgentBuilder> builder,
      BiFunction<AgentArguments, RegisterClient, AgentExtension> extensionFactory)
      throws IOException {
    EventPrinter events = new EventPrinter(System.out);
    // Standard output is reserved for events, so redirect anything that libraries print.
    System.setOut(System.err);
    new AgentMain(AgentArguments.parse(args), events, extensionFactory).run(builder.get());
    System.exit(0);
  }

  private void run(AgentBuilder builder) throws IOException {
    try (Agent agent = configure(builder).start()) {
      events.print(AgentEvent.Kind.STARTED, 0, Map.of());
      startDaemon(
          "pause-probe", new PauseProbe(arguments.pauseMillis(), service::held, register, events));
      if (arguments.writeMillis() > 0) {
        startDaemon("writing", new WriteLoop(arguments.writeMillis(), service::newest, register));
      }
      if (arguments.replica()) {
        startDaemon(
            "replica", new SimulatedReplica(() -> service.held() != null, agent.group()::position));
      }
      if (arguments.checked()) {
        startDaemon("loop", () -> health.runLoop(agent));
      }
      agent.group().ready();
      events.print(AgentEvent.Kind.READY, 0, Map.of());
      processCommands(agent);
    }
  }

  private AgentBuilder configure(AgentBuilder builder) throws IOException {
    builder
        .endpoints(arguments.endpoints().toArray(String[]::new))
        .group(arguments.group())
        .member(arguments.member());
    if (arguments.shardWeight() == 0) {
      builder.listener(service);
    } else {
      builder.shards(service).weight(arguments.shardWeight());
    }
    if (arguments.checked()) {
      health.register(builder);
    }
    if (!arguments.stateDirectory().isEmpty()) {
      builder.stateDirectory(Path.of(arguments.stateDirectory()));
    }
    if (!arguments.peerHost().isEmpty()) {
      builder.peers(arguments.peerHost() + ":" + System.getProperty(PEER_PORT)).insecurePeers(true);
    }
    return builder.host(arguments.machine()).zone(arguments.zone());
  }

  static void startDaemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
  }

  private void processCommands(Agent agent) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null && !line.equals("close"); line = in.readLine()) {
      switch (line) {
        case "assert" -> {
          Lease lease = lastLease();
          String result = PauseProbe.assertValid(lease);
          events.print(AgentEvent.Kind.ASSERTED, lease, Map.of("result", result));
        }
        case "write" -> {
          Lease lease = lastLease();
          String result = register.write(lease) ? "accepted" : "refused";
          events.print(AgentEvent.Kind.WRITTEN, lease, Map.of("result", result));
        }
        case "resign" -> agent.group().resign();
        case "ill" -> health.setFailing(true);
        case "hang" -> health.setStalled(true);
        case "well" -> {
          health.setFailing(false);
          health.setStalled(false);
        }
        default -> {
          if (!extension.run(agent, line.split(" ", -1))) {
            events.logProblem("unknown command " + line);
          }
        }
      }
    }
  }

  private Lease lastLease() {
    return Objects.requireNonNull(service.last(), "the member was never active");
  }
}
