package io.baton.jepsen.programs;

import org.junit.jupiter.api.Nested;

/**
 * Repeats the tests with {@code baton run} as nobody, who needs user namespaces to contain a
 * command.
 */
final class OrdinaryUserIT {
  @Nested
  final class Containment extends ContainmentIT {}

  @Nested
  final class Copy extends CopyIT {}

  @Nested
  final class GracefulStop extends GracefulStopIT {}

  @Nested
  final class Inheritance extends InheritanceIT {}

  @Nested
  final class JavaUpgrade extends JavaUpgradeIT {}

  @Nested
  final class Membership extends MembershipIT {}

  @Nested
  final class SignalForwarding extends SignalForwardingIT {}

  @Nested
  final class WarmCommand extends WarmCommandIT {}
}
