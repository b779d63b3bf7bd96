package io.baton.jepsen.programs;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Server;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Handover;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * Gives each test a coordinator, a group, and one machine for the group's members. They run as root
 * here, and as nobody in {@link OrdinaryUserIT}.
 */
@Tag(Area.PROGRAMS)
@Requires({Need.ROOT, Need.NAMESPACES})
@WithTestbed
abstract class ProgramTestBase {
  static final String GROUP = "service";
  static final Duration TTL = Duration.ofSeconds(10);
  static final List<String> IDLE = List.of("sleep", "600");

  /** The group's settings, which a test can change until it first uses the group. */
  final GroupSpec.Builder spec = GroupSpec.newBuilder().setTtlMillis(TTL.toMillis());

  final boolean ordinary = getClass().getEnclosingClass() == OrdinaryUserIT.class;
  Testbed testbed;
  Machine host;
  Path home;
  private TestGroup group;

  /** Begins a wait for a condition, with a deadline that suits a busy machine. */
  static ConditionFactory await(String what) {
    return Awaitility.await(what)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(2));
  }

  @BeforeEach
  void startCoordinator(Testbed given) throws InterruptedException {
    testbed = given;
    host = testbed.machine("host");
    host.run("chmod 777 .");
    home = ordinary ? OrdinaryUser.distribution() : ClusterPlan.of(1).home();
    String hook = "--on-failover.command=echo $BATON_GROUP $BATON_CAUSE >>" + file("hook-calls");
    testbed.startCluster(ClusterPlan.of(1).withFlags(hook));
  }

  /** Returns the test's group, and creates it on first use. */
  TestGroup group() {
    if (group == null) {
      group = testbed.createGroup(GROUP, spec.build());
    }
    return group;
  }

  Member member(String id) {
    return testbed.member(group().name(), id).on(host).from(home).launchedBy(asUser(List.of()));
  }

  Member member(String id, ContainmentOption level) {
    return member(id).options(level.option());
  }

  static String[] warm(String onActive, String onPassive) {
    return new String[] {"--warm", "--on-active=" + onActive, "--on-passive=" + onPassive};
  }

  /** Starts a member whose command only sleeps, and waits until it is ready. */
  SupervisorProcess idleMember(String id, String... options) throws InterruptedException {
    return member(id).options(options).startReady(IDLE);
  }

  /** Moves the lease, waits until the member has started, and returns what history recorded. */
  Handover switchoverTo(String member) throws InterruptedException {
    group().switchoverTo(member);
    group().awaitActive(member);
    return group().awaitHandover();
  }

  /** Runs the CLI against the coordinator. */
  CommandResult baton(String... arguments) {
    List<String> line = concat(List.of(home + "/bin/baton"), arguments);
    return host.tryRun(
        asUser(concat(line, "--endpoints=" + testbed.cluster().apiAddress(0), "--timeout=2m")));
  }

  /** Returns a command that runs as the members' user. */
  List<String> asUser(List<String> command) {
    List<String> prefix =
        ordinary ? OrdinaryUser.prefix("-all") : List.of("env", "--default-signal");
    return concat(prefix, command.toArray(String[]::new));
  }

  /** Returns a command that a member can run as the owner of a server's data. */
  List<String> asOwner(List<String> command) {
    return ordinary ? command : Server.unprivileged(command);
  }

  static List<String> concat(List<String> first, String... rest) {
    return Stream.concat(first.stream(), Stream.of(rest)).toList();
  }

  /** Returns a file in the members' working directory. */
  Path file(String name) {
    return host.directory().resolve(name);
  }

  /** Returns the file's content, or an empty string if it does not exist yet. */
  String text(String name) throws IOException {
    return Files.exists(file(name)) ? Files.readString(file(name)) : "";
  }

  /** Returns the output of a member's supervisor and command. */
  String log(String member) {
    return host.readLog(GROUP + "." + member);
  }

  /** Copies one of this package's resources into the working directory. */
  String resource(String name) throws IOException {
    if (!Files.exists(file(name))) {
      try (InputStream content = ProgramTestBase.class.getResourceAsStream(name)) {
        Files.copy(content, file(name));
      }
    }
    return file(name).toString();
  }

  /** Compiles one of this package's C programs, and returns the executable. */
  String compile(String name) throws IOException {
    host.run("gcc -Wall -Wextra -Werror -pthread -o " + name + " " + resource(name + ".c"));
    return file(name).toString();
  }
}
