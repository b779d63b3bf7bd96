package io.baton.jepsen.upgrade;

import static io.baton.jepsen.upgrade.InstalledRelease.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Readiness;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Builds small services outside this repository, each from the published agent and one other
 * library, and kills the active one of two instances. The other must take over.
 */
@Tag(Tier.SOAK)
@Tag(Area.UPGRADES)
@WithTestbed
final class AgentBesideLibrariesIT {
  private static final Path SERVICE =
      Path.of("src/test/resources/io/baton/jepsen/upgrade/service").toAbsolutePath();
  private static final Pattern ACTIVE = Pattern.compile("active under epoch (\\d+)\n");

  private static Path repository;
  private static String agentVersion;

  /**
   * Creates a Maven repository that shares the user's downloads. It has no module of Baton but the
   * agent, which must not depend on another.
   */
  @BeforeAll
  static void installAgent(Testbed testbed) throws IOException, InterruptedException {
    Path module = Checkout.root().resolve("client/agent-shaded");
    Path jar = Path.of(InstalledRelease.jars(module.resolve("target"), InstalledRelease.AGENT_JAR));
    String name = jar.getFileName().toString().replace(".jar", "");
    agentVersion = name.replace("baton-agent-", "");
    repository = testbed.directory().resolve("repository");
    Path agent =
        Files.createDirectories(repository.resolve("io/baton/baton-agent/" + agentVersion));
    Files.copy(jar, agent.resolve(name + ".jar"));
    Files.copy(module.resolve("target/.flattened-pom.xml"), agent.resolve(name + ".pom"));

    Path downloads = Path.of(System.getProperty("user.home"), ".m2/repository");
    try (Stream<Path> top = Files.list(downloads);
        Stream<Path> io = Files.list(downloads.resolve("io"))) {
      for (Path group : Stream.concat(top, io).toList()) {
        Path link = repository.resolve(downloads.relativize(group));
        if (!Files.exists(link)) {
          Files.createSymbolicLink(link, group);
        }
      }
    }
    testbed.startCluster(3);
  }

  @ParameterizedTest
  @CsvSource({
    "module, none",
    "protobuf, 3.25.5",
    "protobuf, 4.31.1",
    "protobuf, 4.36.2",
    "grpc, 1.62.2",
    "micrometer, 1.13.0",
    "boot, 3.5.16",
    "boot, 4.0.10",
    "'boot,boot-grpc', 4.1.3",
    "'boot,boot-grpc', 4.2.0"
  })
  void aStandbyTakesOver(String profiles, String version, Testbed testbed) throws Exception {
    String kind = profiles.replaceFirst(",.*", "");
    String group = kind + "-" + version.replace('.', '-');
    Machine machine = testbed.machine(group);
    machine.run(
        """
        mkdir -p src/main/java
        cp '%1$s'/pom.xml . && cp '%1$s'/Member.java '%1$s'/%2$s/*.java src/main/java
        mvn -q -B -ntp '-Dmaven.repo.local=%3$s' -P%4$s -Dbeside.version=%5$s -Dbaton.version=%6$s package
        """
            .formatted(SERVICE, kind, repository, profiles, version, agentVersion));
    testbed.admin().create(group, 4_000);

    ChildProcess first = start(testbed, machine, kind, "a");
    long epoch = awaitEpoch(machine, "a");
    start(testbed, machine, kind, "b");
    Await.until(
        "b to be a standby",
        TIMEOUT,
        () ->
            testbed.operator().status().getMembersList().stream()
                .filter(member -> member.getGroup().equals(group) && member.getId().equals("b"))
                .anyMatch(member -> member.getReadiness() == Readiness.READINESS_READY));
    first.kill9();

    assertThat(awaitEpoch(machine, "b")).isGreaterThan(epoch);
    machine.killAll();
    System.out.println(group + ":\n" + machine.readLog("b"));
    if (kind.equals("module")) {
      assertThat((machine.readLog("a") + machine.readLog("b")).lines())
          .noneMatch(line -> line.startsWith("WARNING"));
    }
  }

  private static ChildProcess start(Testbed testbed, Machine machine, String kind, String id) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(
        switch (kind) {
          case "module" ->
              List.of("-p", "target/service.jar:target/lib", "-m", "service/service.Service");
          case "boot" -> List.of("-jar", "target/service.jar");
          default -> List.of("-cp", "target/service.jar:target/lib/*", "service.Service");
        });
    command.addAll(List.of(String.join(",", testbed.cluster().endpoints()), machine.name(), id));
    return machine.start(id, command);
  }

  private static long awaitEpoch(Machine machine, String id) throws InterruptedException {
    return Await.value(
        id + " to be active; see " + machine.log(id),
        TIMEOUT,
        () ->
            ACTIVE
                .matcher(machine.readLog(id))
                .results()
                .findFirst()
                .map(match -> Long.parseLong(match.group(1))));
  }
}
