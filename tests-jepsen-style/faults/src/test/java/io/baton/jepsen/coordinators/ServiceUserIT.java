package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a coordinator as an ordinary user, as the package does, while the operator works as root.
 *
 * <p>Failed backups must be reported, and root must leave a data directory usable for its owner.
 */
@Tag(Area.COORDINATORS)
@Requires({Need.ROOT, Need.NAMESPACES})
@WithTestbed
final class ServiceUserIT {
  private Machine machine;
  private String baton;
  private String top;
  private int starts;

  @BeforeEach
  void install(Testbed testbed) {
    machine = testbed.machine("a");
    baton = OrdinaryUser.distribution().resolve("bin/baton").toString();
    top = machine.run("mktemp -d /run/service.XXXXXX").strip();
    machine.run(
        """
        cd %s; chmod 755 .; install -d -o nobody data; touch data/baton.bootstrap
        cat >baton.yaml <<END
        cluster: prod
        node: {id: n1, data-dir: $PWD/data}
        coordinators: [{id: n1, api: "127.0.0.1:7000", http: "127.0.0.1:7001", raft: "127.0.0.1:7002"}]
        backup: {dir: $PWD/backups}
        END
        chmod 644 baton.yaml
        """
            .formatted(top));
  }

  @Test
  @Tag(Tier.GATE)
  void anUnwritableBackupDirectoryIsReportedAndARestoreAsRootKeepsTheOwner() throws Exception {
    assertThat(asRoot("server --check --config baton.yaml 2>&1"))
        .contains("no backup will be written", "nobody");
    ChildProcess server = serve(OrdinaryUser.prefix("-all"));
    String status = asRoot("status --timeout 1m");
    assertThat(status).contains("cannot write its backups");
    Matcher remedy = Pattern.compile("install -d .*/backups").matcher(status);
    assertThat(remedy.find()).as(status).isTrue();
    machine.run(remedy.group());
    await().atMost(TIMEOUT).until(() -> machine.run("ls " + top + "/backups").contains(".backup"));
    asRoot("status --check --timeout 1m");
    server.stop();

    asRoot("snapshot restore backups/*.backup --config baton.yaml --yes");

    serve(OrdinaryUser.prefix("-all"));
  }

  @Test
  @Tag(Tier.SOAK)
  void rootLeavesTheDirectoryUsableOrTheErrorSaysHowToRepairIt() throws Exception {
    serve(List.of()).stop();
    ChildProcess server = serve(OrdinaryUser.prefix("-all"));
    asRoot("group create web --timeout 1m");
    server.stop();

    asRoot("recover --config baton.yaml --to saved.backup --yes");
    assertThat(machine.run("find " + top + "/data -user root")).isBlank();

    serve(List.of()).kill9();
    String output = machine.tryRun(server(OrdinaryUser.prefix("-all"))).output();
    assertThat(output).contains("chown -R nobody: " + top + "/data");
    machine.run("chown -R nobody: " + top + "/data");
    serve(OrdinaryUser.prefix("-all"));
  }

  /** Kubernetes gives a volume to root and the pod's fsGroup, and opens its files to that group. */
  @Test
  @Tag(Tier.SOAK)
  void theStateIsPrivateInAVolumeThatTheCoordinatorDoesNotOwn() {
    String findOpen = "find " + top + "/data -mindepth 1 -maxdepth 1 -type d -perm /077";
    machine.run("chown root:nogroup %1$s/data; chmod 2775 %1$s/data".formatted(top));
    serve(OrdinaryUser.prefix("-all")).stop();
    assertThat(machine.run(findOpen)).isBlank();

    machine.run("chmod -R g+rwX " + top + "/data");
    serve(OrdinaryUser.prefix("-all"));

    assertThat(machine.run(findOpen)).isBlank();
  }

  private String asRoot(String arguments) {
    return machine.run("cd " + top + "; " + baton + " " + arguments);
  }

  private List<String> server(List<String> prefix) {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of(baton, "server", "--config", top + "/baton.yaml"));
    return command;
  }

  private ChildProcess serve(List<String> prefix) {
    String log = "server-" + ++starts;
    ChildProcess server = machine.start(log, server(prefix));
    await()
        .atMost(TIMEOUT)
        .until(() -> !server.isAlive() || machine.readLog(log).contains("serving:"));
    assertThat(machine.readLog(log))
        .contains("serving:", "the Raft port listens on 127.0.0.1:7002");
    return server;
  }
}
