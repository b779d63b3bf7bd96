package io.baton.jepsen.power;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Machine;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands that restore a coordinator's machine. Their files are in the test bed's directory.
 */
final class RestoreCommands {
  private RestoreCommands() {}

  static List<String> restore(Machine machine) {
    return command(machine, "snapshot", "restore", "../prod.backup");
  }

  static List<String> recover(Machine machine) {
    return command(machine, "recover", "--to=../recovered.backup");
  }

  private static List<String> command(Machine machine, String... subcommand) {
    List<String> line = new ArrayList<>();
    // A killed command does not delete its temporary files.
    line.addAll(
        List.of(
            "env",
            "BATON_JAVA_OPTS=-Djava.io.tmpdir=" + machine.directory().resolveSibling("tmp")));
    line.add(ClusterPlan.of(1).home().resolve("bin/baton").toString());
    line.addAll(List.of(subcommand));
    line.addAll(List.of("--yes", "--config=../baton.yaml", "--node.id=" + machine.name()));
    line.add("--node.data-dir=" + machine.directory());
    return line;
  }
}
