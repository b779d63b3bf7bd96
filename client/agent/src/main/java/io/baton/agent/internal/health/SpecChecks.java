package io.baton.agent.internal.health;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Checks;
import io.baton.agent.internal.protocol.GroupCheck;
import io.baton.agent.internal.transport.CoordinatorEndpoint;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes checks of what a group's spec says. A command is run only where the service has allowed it:
 * whoever may change the spec would run it here.
 */
final class SpecChecks {
  /** No name of a service's own check begins so by accident. */
  private static final String PREFIX = "spec/";

  private SpecChecks() {}

  /** Why this one is not run here; empty: it is. */
  static String obstacle(GroupCheck check, boolean commandsAllowed) {
    return switch (check.kind()) {
      case COMMAND ->
          commandsAllowed ? "" : "the service does not allow commands of the group's spec";
      case UNKNOWN -> "this version of the agent does not know its kind";
      case HTTP, TCP, GRPC, DISK -> "";
    };
  }

  /** What people call it. */
  static String nameOf(GroupCheck check) {
    return PREFIX + check.name();
  }

  /** Made at its first look, by the thread that runs it: what can't be made has failed. */
  static HealthSettings.NamedCheck of(GroupCheck check, Function<List<String>, Check> commands) {
    AtomicReference<@Nullable Check> made = new AtomicReference<>();
    return new HealthSettings.NamedCheck(
        nameOf(check),
        () -> {
          Check present = made.get();
          if (present == null) {
            present = make(check, commands);
            made.set(present);
          }
          present.run();
        },
        new CheckSettings(
            Duration.ofMillis(Math.max(1, check.intervalMillis())),
            Duration.ofMillis(Math.max(1, check.timeoutMillis())),
            Math.max(1, check.rise()),
            Math.max(1, check.fall())));
  }

  private static Check make(GroupCheck check, Function<List<String>, Check> commands) {
    List<String> target = check.target();
    String first = target.get(0);
    return switch (check.kind()) {
      case HTTP -> Checks.http(URI.create(first));
      case TCP -> {
        CoordinatorEndpoint address = CoordinatorEndpoint.parse(first);
        yield Checks.tcp(address.host(), address.port());
      }
      case GRPC -> Checks.grpc(first, target.get(1));
      case DISK -> Checks.diskSpace(Path.of(first), check.minFreeBytes());
      case COMMAND -> commands.apply(target);
      case UNKNOWN -> throw new IllegalArgumentException("unknown kind of check");
    };
  }
}
