package io.baton.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the release's image as the manual says, in a Docker engine that this class starts. */
@Tag(Tier.SOAK)
@Tag(Area.RELEASE)
@Requires({
  Need.ROOT,
  Need.NAMESPACES,
  Need.DOCKER,
  Need.DOCKER_COMPOSE,
  Need.CURL,
  Need.BUILT_RELEASE
})
final class DockerIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<String> COMMANDS =
      Artifacts.manual("guides/testing", "In Docker").shellCommands();

  @TempDir static Path directory;
  private static Process engine;
  private static String image = "";

  @BeforeAll
  static void startEngine() throws IOException {
    Path log = directory.resolve("engine.log");
    engine =
        new ProcessBuilder(
                Checkout.root().resolve("scripts/prove.d/docker.sh").toString(),
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(log).content().contains("API listen on"));
    image =
        shell("docker load -qi " + Artifacts.file(Artifacts.IMAGE)).replace("Loaded image: ", "");
    assertThat(image).startsWith("baton:");
  }

  @AfterEach
  void removeContainers() {
    shell("for id in $(docker ps -q); do docker logs --tail 20 $id; docker rm -f $id; done");
  }

  @AfterAll
  static void stopEngine() throws IOException, InterruptedException {
    engine.getOutputStream().close();
    assertThat(engine.waitFor()).isZero();
  }

  @Test
  void oneCommandGivesACoordinator() throws InterruptedException {
    assertThatThrownBy(() -> shell("docker run --rm baton:VERSION server --dev --api 0.0.0.0:7000"))
        .hasMessageContainingAll("exited with 2", "--api: 0.0.0.0:7000", "add --insecure=true");

    COMMANDS.forEach(DockerIT::shell);

    assertThat(shell("docker port baton").lines())
        .isNotEmpty()
        .allMatch(line -> line.contains("127.0.0.1:"));
    shell("curl -fsSLo /dev/null http://localhost:7001/ui");
    try (Agent agent = member("jobs", "127.0.0.1:7000")) {
      assertThat(agent.group().awaitActive(TIMEOUT)).isPresent();
    }
  }

  /** Another coordinator has the default port, and must not attract the clients. */
  @Test
  void clientsUseAMappedPortOrAServiceName() throws InterruptedException {
    COMMANDS.forEach(DockerIT::shell);
    shell("docker network create ci");
    String start =
        COMMANDS
            .get(0)
            .replace("--name baton", "--name service --network ci")
            .replace("127.0.0.1:700", "127.0.0.1:1700");
    String client = "docker run --rm --network ci baton:VERSION -e service:7000 --timeout 2m ";
    shell(start);
    shell("baton status --check -e 127.0.0.1:17000 --timeout 2m");
    shell(client + "status --check");
    assertThat(shell(client + "run named --settle-time 0s -- sh -c 'echo epoch=$BATON_EPOCH'"))
        .containsPattern("epoch=[1-9]");

    try (Agent agent = member("mapped", "127.0.0.1:17000")) {
      long first = agent.group().awaitActive(TIMEOUT).orElseThrow().epoch();
      shell("docker rm -f service; " + start);
      await()
          .atMost(TIMEOUT)
          .until(() -> agent.group().lease().map(Lease::epoch).orElse(0L) > first);

      assertThat(shell("baton groups -e 127.0.0.1:17000 --timeout 2m")).contains("mapped");
      assertThat(shell("baton groups --timeout 2m")).doesNotContain("mapped", "named");
    }
  }

  /** As in a pod, only the documented directories are writable for the default command. */
  @Test
  void theDefaultCommandNeedsOnlyTheDocumentedDirectories() throws IOException {
    Files.writeString(
        directory.resolve("baton.yaml"),
        """
        cluster: alone
        node: {id: alone, data-dir: /var/lib/baton}
        coordinators:
          - {id: alone, api: "127.0.0.1:7000", http: "127.0.0.1:7001", raft: "127.0.0.1:7002"}
        """);
    shell(
        "chmod a+r baton.yaml; docker run -d --name alone --network host --read-only --tmpfs /tmp:exec"
            + " -v $PWD/baton.yaml:/etc/baton/baton.yaml:ro -v data:/var/lib/baton baton:VERSION");

    shell("docker exec alone baton cluster bootstrap --timeout 2m");
    shell("baton group create jobs --timeout 2m");
    assertThat(shell("docker exec alone stat -c %u /var/lib/baton/baton.marker"))
        .isEqualTo("10001");
    shell("docker exec alone baton certs init --ca /var/lib/baton/ca");
    assertThat(shell("docker exec alone ls /var/lib/baton/ca")).contains("ca.crt");
    assertThat(shell("docker exec alone grep -c server.jsa /proc/1/maps")).isNotEqualTo("0");
  }

  /** An overlay keeps the installation out of this machine's own directories. */
  @Test
  void aServerRunsFromItsBundle() {
    List<String> lines = Artifacts.manual("operations/deployment", "Servers").shellCommands();
    shell(
        """
        mkdir server; cd server; baton bundle cluster n1=127.0.0.1
        unshare --mount sh -ec 'for d in etc var; do
          mkdir -p host/$d work/$d
          mount -t overlay overlay -o lowerdir=/$d,upperdir=$PWD/host/$d,workdir=$PWD/work/$d /$d
        done; %s'
        """
            .formatted(lines.get(0)));

    shell(lines.get(1).replace("-v /", "-v $PWD/server/host/"));

    shell("BATON_CREDENTIALS=server/admin baton group create jobs --timeout 2m");
    assertThat(shell("docker exec baton baton groups --timeout 2m")).contains("jobs");
  }

  @Test
  void composeRunsThreeCoordinators() {
    shell(
        "mkdir -p compose .docker/cli-plugins; ln -s %s .docker/cli-plugins; cp %s compose"
            .formatted(
                Programs.find("docker-compose").orElseThrow(),
                Checkout.root().resolve("deploy/src/main/dist/examples/compose*.yaml")));
    String commands =
        Artifacts.manual("operations/deployment", "Docker Compose").blocks("sh").getFirst();

    shell("cd compose\n" + commands.replace("sudo ", ""));

    String compose = "cd compose; IMAGE=baton:VERSION docker compose ";
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(shell(compose + "run --rm cli status --timeout 2m")).contains("quorum 3/3"));
    shell(compose + "down --volumes");
    assertThat(shell("docker volume ls -q")).doesNotContain("baton_");
  }

  private static Agent member(String group, String endpoint) {
    return Agent.builder()
        .endpoints(endpoint)
        .group(group)
        .member("a")
        .readiness(Readiness.READY)
        .start();
  }

  /** Runs a command line whose environment can lead to no other engine, cluster or proxy. */
  private static String shell(String line) {
    System.out.println("$ " + line);
    String output =
        Programs.run(
            directory,
            List.of(
                "env",
                "-i",
                "HOME=" + directory,
                "DOCKER_HOST=unix://" + directory.resolve("docker.sock"),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PATH=" + Checkout.root().resolve("deploy/target/baton/bin") + ":/usr/bin",
                "sh",
                "-ec",
                line.replace("baton:VERSION", image)));
    System.out.println(output);
    return output.strip();
  }
}
