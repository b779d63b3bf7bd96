package io.baton.jepsen.trials.sites;

import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A machine in a drill, with its own host name, processes, network, {@code /etc/baton} and {@code
 * /var/lib}. Its files survive a power cut.
 */
final class DrillMachine {
  private final String host;
  private final Path tools;
  private final SiteNetwork network;
  private final OperatorShell shell;
  private @Nullable ChildProcess namespaces;

  /**
   * Creates a machine that is switched off.
   *
   * @param tools the directory with the scripts, the certificates and the hosts file
   * @param workLog the file to which the machine's service appends
   */
  DrillMachine(String host, Drill drill, SiteNetwork network, OperatorShell tools, Path workLog)
      throws IOException, InterruptedException {
    this.host = host;
    this.tools = tools.directory();
    this.network = network;
    Path disk = workLog.resolveSibling(host);
    String endpoints =
        drill.coordinators().stream().map(each -> each + ":7000").collect(Collectors.joining(","));
    this.shell =
        new OperatorShell(
            tools.home(),
            disk,
            Map.of(
                "TOOLS",
                this.tools.toString(),
                "HOSTNAME",
                host,
                // The machines share /tmp, where JVMs with the same process id would collide.
                "BATON_JAVA_OPTS",
                "-XX:-UsePerfData",
                "BATON_ENDPOINTS",
                endpoints,
                "BATON_CREDENTIALS",
                this.tools.resolve("admin").toString()));
    Files.createDirectories(disk.resolve("etc/baton"));
    for (Map.Entry<String, String> file : drill.files().entrySet()) {
      Files.writeString(disk.resolve(file.getKey().substring(1)), file.getValue());
    }
    Files.writeString(
        disk.resolve("etc/baton/jobs.env"),
        """
        COMMAND="bash %s/service.sh %s"
        OPTIONS=--zone=%s
        BATON_ENDPOINTS=%s
        BATON_CREDENTIALS=/etc/baton/jobs
        """
            .formatted(this.tools, workLog, SiteNetwork.siteOf(host), endpoints));
    shell.run("cp -a $TOOLS/coordinator-drill etc/baton/tls; cp -a $TOOLS/jobs etc/baton/");
  }

  /** Boots the machine, and starts its enabled units. */
  void switchOn() throws IOException, InterruptedException {
    Path booted = shell.directory().resolve("booted");
    Files.deleteIfExists(booted);
    List<String> command = new ArrayList<>(network.enter(host));
    command.addAll(List.of("unshare", "--mount", "--uts", "--pid", "--mount-proc", "--kill-child"));
    command.addAll(List.of("bash", tools + "/boot.sh", host, tools + "/hosts"));
    namespaces =
        ChildProcess.start(
            host,
            new ProcessBuilder(command)
                .directory(shell.directory().toFile())
                .redirectError(shell.directory().resolve("boot.log").toFile()));
    Await.until(host + " to boot", DrillRun.TIMEOUT, () -> Files.exists(booted));
    run("systemctl default");
  }

  /** Kills all of the machine's processes at once. Does nothing if the machine is off. */
  void switchOff() {
    if (namespaces != null) {
      // The parent exits once the kernel has killed the rest of the first process's PID namespace.
      namespaces.process().children().forEach(ProcessHandle::destroyForcibly);
      namespaces.process().onExit().join();
      namespaces = null;
    }
  }

  /**
   * Runs shell commands on the machine, and returns their output.
   *
   * @throws IllegalStateException if the machine is off, or a command fails
   */
  String run(String commands) throws InterruptedException {
    ProcessHandle init =
        Optional.ofNullable(namespaces)
            .flatMap(each -> each.process().children().findFirst())
            .orElseThrow(() -> new IllegalStateException(host + " is switched off"));
    return shell
        .with("COMMANDS", commands)
        .run(
            "PATH=$TOOLS:$PATH DISK=$PWD exec nsenter --target "
                + init.pid()
                + " --mount --uts --net --pid --wd sh -ec \"$COMMANDS\"");
  }
}
