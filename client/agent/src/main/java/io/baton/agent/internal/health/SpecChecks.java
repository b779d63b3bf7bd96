package io.baton.agent.internal.health;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Checks;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.files.internal.HttpOptions;
import io.baton.tls.HostPort;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates health checks from the definitions in a group's spec. A command check runs only if the
 * service has allowed it, because anyone who may change the spec could otherwise run commands on
 * this machine.
 */
public final class SpecChecks {
  /** A name prefix that the service's own checks are unlikely to have by accident. */
  private static final String PREFIX = "spec/";

  private SpecChecks() {}

  /** Returns why the check is not run by this agent, or an empty string if it is run. */
  static String skipReason(CheckDefinition check, boolean commandsAllowed) {
    return switch (check.kind()) {
      case COMMAND ->
          commandsAllowed ? "" : "the service does not allow command checks from the group's spec";
      case UNKNOWN -> "this agent version does not support its type";
      case HTTP ->
          commandsAllowed || !HttpOptions.in(check.target()).mayWrite()
              ? ""
              : "its method may write, and the service does not allow commands from the group's spec";
      case TCP, GRPC, DISK -> "";
    };
  }

  /** Returns whether the check's result says that the service works. */
  static boolean isProbe(CheckDefinition check) {
    return check.kind() != CheckDefinition.Kind.DISK;
  }

  /** Returns the check's display name. */
  static String nameOf(CheckDefinition check) {
    return PREFIX + check.name();
  }

  /** Returns the unresolved address to which the check connects, if it has a valid one. */
  static Optional<InetSocketAddress> addressOf(CheckDefinition check) {
    try {
      return switch (check.kind()) {
        case HTTP -> {
          URI url = URI.create(check.target().get(0));
          int defaultPort = "https".equalsIgnoreCase(url.getScheme()) ? 443 : 80;
          int port = url.getPort() < 0 ? defaultPort : url.getPort();
          yield Optional.of(InetSocketAddress.createUnresolved(url.getHost(), port));
        }
        case TCP, GRPC -> {
          HostPort address = HostPort.parse(check.target().get(0));
          yield Optional.of(InetSocketAddress.createUnresolved(address.host(), address.port()));
        }
        case DISK, COMMAND, UNKNOWN -> Optional.empty();
      };
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /**
   * Converts a definition. The actual check is created on its first run, by the thread that runs
   * it, so that an invalid definition counts as a failed check.
   */
  static HealthSettings.NamedCheck of(
      CheckDefinition check, Function<List<String>, Check> commands) {
    AtomicReference<@Nullable Check> created = new AtomicReference<>();
    return new HealthSettings.NamedCheck(
        nameOf(check),
        () -> {
          Check current = created.get();
          if (current == null) {
            current = create(check, commands);
            created.set(current);
          }
          current.run();
        },
        new CheckSettings(
            Duration.ofMillis(Math.max(1, check.intervalMillis())),
            Duration.ofMillis(Math.max(1, check.timeoutMillis())),
            Math.max(1, check.rise()),
            Math.max(1, check.fall())));
  }

  private static Check create(CheckDefinition check, Function<List<String>, Check> commands) {
    List<String> target = check.target();
    String first = target.get(0);
    return switch (check.kind()) {
      case HTTP -> Checks.http(URI.create(first), HttpOptions.in(target).values());
      case TCP -> {
        HostPort address = HostPort.parse(first);
        yield Checks.tcp(address.host(), address.port());
      }
      case GRPC -> Checks.grpc(first, target.get(1));
      case DISK -> Checks.diskSpace(Path.of(first), check.minFreeBytes());
      case COMMAND -> commands.apply(target);
      case UNKNOWN -> throw new IllegalArgumentException("unknown kind of check");
    };
  }
}
