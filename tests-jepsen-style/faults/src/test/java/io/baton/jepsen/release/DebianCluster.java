package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.shell;
import static io.baton.jepsen.release.Failover.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Page;
import io.baton.testing.RootFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The four machines of docs/operations/deployment.md, each a fresh Debian with a real systemd. They
 * can be set up by a {@link Deployment}, or by the manual's steps without bundles. For those, the
 * addresses are replaced, and what the manual describes in prose is implemented here.
 */
final class DebianCluster {
  /** The operator's workstation. */
  final Machine desk;

  final List<Machine> nodes;

  private final Path directory;
  private final Path controlGroup;
  private final Map<Machine, String> exports = new HashMap<>();

  DebianCluster(Testbed testbed) {
    desk = testbed.machine("desk");
    nodes = Stream.of("n1", "n2", "n3").map(testbed::machine).toList();
    directory = testbed.directory();
    // systemd needs cgroup v2. The machines' groups are below that of this process.
    String mount = shell(directory, "findmnt -n -t cgroup2 -o TARGET | sed -n 1p");
    String own = shell(directory, "sed -n 's/^0:://p' /proc/self/cgroup");
    controlGroup = Path.of(mount, own, "baton-test-" + UUID.randomUUID());
    testbed.closeAfterwards(this::shutDown);
  }

  /** Boots the machines, and copies an artifact to each. */
  void boot(List<Machine> machines, RootFileSystem system, Path artifact)
      throws InterruptedException {
    for (Machine machine : machines) {
      String script = Artifacts.resource("boot.sh").toString();
      String group = controlGroup.resolve(machine.name()).toString();
      machine.boot(
          List.of("bash", script, system.directory().toString(), group),
          "grep -qx systemd /proc/1/comm; systemctl is-active basic.target");
      copy(artifact, machine);
    }
  }

  List<Machine> all() {
    return Stream.concat(Stream.of(desk), nodes.stream()).toList();
  }

  private void shutDown() {
    for (Machine machine : all()) {
      if (machine.init().isPresent()) {
        machine.start("journal", List.of("journalctl", "-u", "baton-*")).awaitExit();
      }
      machine.killAll();
    }
    if (Files.exists(controlGroup)) {
      shell(directory, "find " + controlGroup + " -depth -type d -delete");
    }
  }

  /** Returns the path by which the test reaches a file of the machine. */
  static Path path(Machine machine, String file) {
    return Path.of("/proc/" + machine.init().orElseThrow().pid(), "root", file);
  }

  void copy(Path file, Machine to) {
    shell(directory, "cp -r --preserve=timestamps " + file + " " + path(to, "/root"));
  }

  /** Returns a command that runs as root in /root, with what the manual's commands exported. */
  List<String> command(Machine machine, String script) {
    String variables =
        "export HOME=/root LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive"
            + " PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin; cd\n";
    String all = variables + exports.getOrDefault(machine, "") + script;
    return List.of("env", "-i", "bash", "-euo", "pipefail", "-c", all);
  }

  String on(Machine machine, String script) {
    return machine.run(command(machine, script));
  }

  /** Runs a code block of the page on installation. The first under a heading has the index 0. */
  void follow(Machine machine, String heading, int index) {
    type(machine, Artifacts.manual("installation", heading).blocks().get(index).code());
  }

  /** Runs commands and logs their output. What they export applies to all later commands. */
  void type(Machine machine, String commands) {
    System.out.printf("--- on %s:%n%s%s%n", machine, commands, on(machine, commands));
    commands
        .lines()
        .filter(line -> line.startsWith("export "))
        .forEach(line -> exports.merge(machine, line + "\n", String::concat));
  }

  private String withAddresses(String text) {
    String code = text;
    for (int i = 0; i < nodes.size(); i++) {
      code = code.replace("10.0.0." + (i + 1), nodes.get(i).address());
    }
    return code;
  }

  /** Runs the CLI on the workstation, and returns the lines of a jq filter on its output. */
  List<String> query(String arguments, String filter) {
    on(desk, "baton " + arguments + " -o json=v2 --timeout 2m >answer.json");
    return shell(directory, "jq -r '" + filter + "' " + path(desk, "/root/answer.json"))
        .lines()
        .toList();
  }

  void awaitReady(Machine node) throws InterruptedException {
    awaitReady(node, node.address(), 7001);
  }

  void awaitReady(Machine machine, String address, int port) throws InterruptedException {
    String request =
        "exec 3<>/dev/tcp/%s/%d; printf 'GET /ready HTTP/1.0\\r\\n\\r\\n' >&3; timeout 9 head -1 <&3"
            .formatted(address, port);
    await(
        machine + " to be ready",
        () -> machine.tryRun(command(machine, request)).output().contains(" 200 "));
  }

  /**
   * Starts the coordinators, and the service on n1 and n2.
   *
   * @param sources the sources of the installed version, whose manual is followed
   * @param root the root directory in which the units run
   */
  void startWithoutBundles(Path sources, String root) throws IOException, InterruptedException {
    Page security = Page.of(sources.resolve("docs/operations/security.md"));
    List<String> steps =
        Page.of(sources.resolve("docs/reference/bundles.md"))
            .section("Without bundles")
            .blocks()
            .stream()
            .map(block -> withAddresses(block.code()))
            .toList();
    type(desk, withAddresses(security.section("Setting up mTLS").blocks("sh").get(0)));
    for (Machine node : nodes) {
      copy(path(desk, "/root/coordinator-" + node), node);
      type(node, steps.get(0));
      Files.writeString(path(node, "/etc/baton/baton.yaml"), steps.get(1));
      type(node, steps.get(2));
    }
    type(desk, steps.get(3));
    awaitCoordinators();
    for (Machine node : nodes.subList(0, 2)) {
      writeProgram(node, root);
      copy(path(desk, "/root/jobs"), node);
      type(node, steps.get(4));
      awaitServiceOn(nodes.get(0));
    }
    awaitActiveAndStandby();
  }

  static void writeProgram(Machine node, String root) throws IOException {
    Path program = path(node, root + "/usr/bin/my-scheduler");
    Files.writeString(program, "#!/bin/sh\necho active under epoch $BATON_EPOCH\nexec sleep 1d\n");
    Files.setAttribute(program, "unix:mode", 0755);
  }

  void awaitCoordinators() throws InterruptedException {
    for (Machine node : nodes) {
      awaitReady(node);
      assertThat(userOf(node, "baton-server")).isEqualTo("baton");
    }
    assertThat(query("coordinator list", ".[] | select(.voter).id"))
        .containsExactlyInAnyOrder("n1", "n2", "n3");
  }

  String userOf(Machine node, String unit) {
    return on(node, "stat -c %U /proc/$(systemctl show -P MainPID " + unit + ")");
  }

  /** Waits until the service is active on n1, and standing by on n2. */
  void awaitActiveAndStandby() throws InterruptedException {
    awaitServiceOn(nodes.get(0));
    await(
        "n2 to be a standby",
        () -> query("members jobs", ".[] | .id + \" \" + .readiness").contains("n2 READY"));
    assertThat(startsOn(nodes.get(1))).isEmpty();
  }

  /** Returns each lease as "GROUP MEMBER EPOCH". */
  List<String> leases() {
    return query("leases", ".[] | [.group, .member, .epoch] | join(\" \")");
  }

  /** Returns the epoch of each start of the service on the machine. */
  List<Long> startsOn(Machine node) {
    return Failover.epochs(on(node, "journalctl -q -o cat -u baton-run@jobs"));
  }

  void awaitServiceOn(Machine node) throws InterruptedException {
    await("the service to run on " + node, () -> !startsOn(node).isEmpty());
  }
}
