package io.baton.run.postgres;

import io.baton.run.guard.Program;
import io.baton.run.postgres.decision.ClusterState;
import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.decision.ServerSettings;
import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.slots.Leftovers;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The start action: prepares the directory, and returns the command that starts a standby. */
final class StartAction {
  private final Node node;
  private final Request request;
  private final DataDirectory data;

  StartAction(Node node, Request request) {
    this.node = node;
    this.request = request;
    data = node.data;
  }

  static void requireNoOtherRecovery(DataDirectory data) throws IOException {
    for (String name : List.of("recovery.signal", "recovery.conf")) {
      if (Files.exists(data.resolve(name))) {
        throw new IOException(
            data + " has a " + name + "; finish that recovery without Baton first");
      }
    }
  }

  /**
   * Returns the server's command.
   *
   * @param program the user's name of the server program
   */
  Program run(String program) throws IOException, InterruptedException {
    requireStartable();
    new Shutdown(node, request).stopForeignServer();
    Files.createDirectories(data.state());
    node.identity.noteNewcomer();
    TimelineNumbers.removeUnusedPlaceholders(data);
    if (node.gate.wasPromotedByHand()) {
      request.log("Another program has promoted this server, which has stopped it");
      data.recordPromotion(data.timelines().history().newest());
      node.identity.assign();
    }
    node.identity.identify(node.gate.wasStandby());
    if (!node.gate.wasStandby()) {
      SlotCopies.noteFormerPrimary(data);
    } else if (!Files.exists(data.state("postgresql.conf")) && !node.identity.isUnusedClone()) {
      Leftovers.note(
          data.state(),
          node.configuration.userFile(),
          node.configuration.userSetting("primary_slot_name"));
    }
    node.gate.close();
    StateFiles.write(data.state("repair"), "\n");
    node.configuration.writeInitial();

    ControlData control = node.configuration.control();
    Map<String, Long> wanted = node.configuration.userLimits(control.limits().keySet());
    // With minimal WAL, as for a bulk load, there can be no other copy, so no lease is needed.
    if (control.hasMinimalWal()
        || (mayLowerLimits() && !ServerSettings.exceeding(control.limits(), wanted).isEmpty())) {
      recordSettings();
      control = node.configuration.control();
    }
    if (!data.readyFiles().isEmpty()
        && node.configuration.userSetting("archive_mode").equals("on")) {
      node.spool.takeReadyFiles();
    }
    node.unlogged.saveBeforeStart(control, request);

    List<String> command = new ArrayList<>();
    if (Programs.REDIRECTING.stream().anyMatch(request.environment()::containsKey)) {
      command.add("env");
      Programs.REDIRECTING.forEach(name -> command.addAll(List.of("-u", name)));
    }
    command.add(program);
    command.addAll(
        node.configuration.arguments(ServerSettings.exceeding(control.limits(), wanted)));
    // pg_ctl restart may have started one meanwhile, which the first probe would take for this one.
    new Shutdown(node, request).stopForeignServer();
    return new Program(command, node.role.serverVariables());
  }

  private void requireStartable() throws IOException, InterruptedException {
    if (!node.files.hasDatabase()) {
      throw new IOException(
          data + " has no database; run initdb on one member, and the others will clone it");
    } else if (!Files.isReadable(node.configuration.userFile())) {
      throw new IOException("cannot read the configuration file " + node.configuration.userFile());
    }
    requireNoOtherRecovery(data);
    String version = StateFiles.readLine(data.resolve("PG_VERSION"));
    if (!version.equals(Integer.toString(node.configuration.version()))) {
      throw new IOException(
          "%s has a database of PostgreSQL %s, but the command is version %d; use pg_upgrade, or baton reclone"
              .formatted(data, version, node.configuration.version()));
    }
  }

  /** Lowering writes WAL, so it needs the lease. */
  private boolean mayLowerLimits() throws IOException {
    return request.get("BATON_RESTART").equals("primary")
        && data.controlHeader().state() == ClusterState.SHUT_DOWN;
  }

  /** A standby must fit the settings in {@code pg_control}, which only a primary changes. */
  private void recordSettings() throws IOException, InterruptedException {
    ProgramRunner.Result result = node.writeShutdownCheckpoint();
    if (!result.isSuccess()) {
      request.log("Cannot record the server's settings in pg_control: " + Programs.summary(result));
    }
  }
}
