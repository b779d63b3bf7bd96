package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.AccessAdmin;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.OldTokenUser;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A cluster that requires TLS, and the group "web", whose members run under {@code baton run}. */
final class SecuredService {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  final LocalCluster cluster;
  final AccessAdmin access;
  final TestGroup web;
  private final Testbed testbed;

  SecuredService(Testbed testbed, ClusterPlan plan) throws InterruptedException {
    this.testbed = testbed;
    cluster = testbed.prepareCluster(plan);
    MutualTls.require(testbed);
    cluster.startAll();
    cluster.awaitServing(0, TIMEOUT.multipliedBy(2));
    cluster.awaitServing();
    access = testbed.operator().access();
    web = testbed.createGroup("web", GroupSpec.newBuilder().setTtlMillis(30_000).build());
  }

  /** Runs a command line of this version as the admin, and returns its output. It must succeed. */
  String baton(String arguments) throws InterruptedException {
    return run(ClusterPlan.of(1).home(), arguments, ExitCode.OK);
  }

  /** Runs a command line of a distribution as the admin, and asserts its exit code. */
  String run(Path home, String arguments, ExitCode exitCode) throws InterruptedException {
    String output =
        testbed
            .shell()
            .with(Credentials.VARIABLE, "admin")
            .run(
                "%s/bin/baton %s --timeout 1m && echo exit=0 || echo exit=$?"
                    .formatted(home, arguments));
    System.out.println("$ baton " + arguments + "\n" + output);
    assertThat(output).as("baton " + arguments).endsWith("exit=" + exitCode.number() + "\n");
    return output;
  }

  /** Runs a command line of this version, and asserts its exit code. */
  String run(String arguments, ExitCode exitCode) throws InterruptedException {
    return run(ClusterPlan.of(1).home(), arguments, exitCode);
  }

  /** Returns a credentials directory that has only the CA's certificate so far. */
  Path tokenDirectory(String name) throws IOException {
    Path directory = Files.createDirectory(testbed.directory().resolve(name));
    Files.copy(testbed.directory().resolve("baton-ca/ca.crt"), directory.resolve("ca.crt"));
    return directory;
  }

  /** Starts the active member, whose command records each of its starts. */
  SupervisorProcess startActive(Path home, String member, String credentials)
      throws InterruptedException {
    SupervisorProcess process =
        testbed
            .member("web", member)
            .from(home)
            .variable(Credentials.VARIABLE, testbed.directory().resolve(credentials).toString())
            .startActive(List.of("sh", "-c", "echo $$ >>" + starts() + "; exec sleep 3600"));
    await().atMost(TIMEOUT).until(() -> Files.exists(starts()) && Files.size(starts()) > 0);
    return process;
  }

  /** Asserts that the command was started once, and is still running. */
  void assertNeverInterrupted() throws IOException {
    assertThat(Files.readAllLines(starts())).hasSize(1);
    assertThat(isRunning()).as("the command is running").isTrue();
  }

  boolean isRunning() throws IOException {
    return ProcessHandle.of(Long.parseLong(Files.readAllLines(starts()).get(0))).isPresent();
  }

  List<OldTokenUser> oldTokenUsers() {
    return testbed.operator().status().getOldTokenUsersList();
  }

  private Path starts() {
    return testbed.directory().resolve("starts");
  }
}
